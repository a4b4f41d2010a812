name: latency-over-load
group: Compare designs
question: How does each design's latency grow with load, and up to which rate does it meet a latency target?
description: >
  All designs and a no-op engine are offered the same rising rates, each until it is saturated. Set your own target with
  ladder.target and ladder.percentile.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 50000
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  max.settle: true
  ladder: {target: 20ms, percentile: p99}
# From step2 on, every second step doubles the rate, so runs with different base rates still share most rates.
phases:
  - max
  - {name: step1, commonShare: 0.125, seconds: 12} # Longer, to have enough samples for p99.9.
  - {name: step2, commonShare: 0.25, seconds: 7}
  - {name: step3, commonShare: 0.375, seconds: 7}
  - {name: step4, commonShare: 0.5, seconds: 7}
  - {name: step5, commonShare: 0.75, seconds: 7}
  - {name: step6, commonShare: 1, seconds: 7}
  - {name: step7, commonShare: 1.5, seconds: 7}
  - {name: step8, commonShare: 2, seconds: 7}
  - {name: step9, commonShare: 3, seconds: 7}
