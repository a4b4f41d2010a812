name: quickstart
question: What does each storage-engine design cost under the same workload?
description: >
  One repeat per design, so timings are indicative only; set run.repeats for confidence intervals.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 50000
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  slowRequests: open-loop
  max.settle: true
phases:
  - max
  # One offered rate for all designs, with CPU headroom. rateShare applies only with --set run.rateOf=own.
  - {name: run, seconds: 15, commonShare: 0.125, rateShare: 0.6}
