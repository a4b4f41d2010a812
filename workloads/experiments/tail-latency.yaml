name: tail-latency
group: Start here
question: How much load does each design take within a latency target?
description: >
  Three nodes hold eight times their memory, each on its own disk. They are simulated, and the load rises until a design
  is saturated. With an external design, all run on emulated disks instead, by default only at the common step.
  Each design runs by default, and with the reads of its background work limited to 40 % of the disk's
  bandwidth. The common step is the rate at which a typical leveled tree would use two thirds of the disk.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  emulateIfNeeded: true
  jvm.jitWarmUpSeconds: 30
  device: cloud
  device.directReads: true
  durability: buffered
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  memory.autoRatio: 8
  workload: {spec: a, dataBytes: 125MB, update: whole-record, preconditioning: 2, fitWarmUp: true}
  workload.ycsb: {fieldcount: 1, fieldlength: 10000}
  ladder: {target: 20ms, percentile: p99, fitDevice: true}
  slowRequests: run
# The phase run is the common step.
phases:
  - {name: step1, commonShare: 0.5}
  - {name: run, commonShare: 1}
  - {name: step3, commonShare: 1.4}
  - {name: step4, commonShare: 2}
  - {name: step5, commonShare: 2.8}
  - {name: step6, commonShare: 4}
  - {name: step7, commonShare: 5.6}
  - {name: step8, commonShare: 8}
points:
  default: {settings: {ladder.backgroundShare: 0}}
  limited: {settings: {ladder.backgroundShare: 0.4}}
labels:
  limited: rate-limited
figures: [ladder.max-rate, read-p99, read-p999, write-p99]
