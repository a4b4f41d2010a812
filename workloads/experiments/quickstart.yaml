name: quickstart
group: Start here
question: What does each storage-engine design cost under the same workload?
description: >
  One repeat per design, so timings are indicative only; set run.repeats for confidence intervals.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload: {spec: a, records: 20000, update: whole-record}
  memory.autoRatio: 5
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, ownBackgroundThreads: true}
  durability: buffered
  jvm.warmUpSeconds: 25
  slowRequests: open-loop
  max: {settle: true}
phases:
  - max
  # One offered rate for all designs, with CPU headroom. rateShare applies only with --set run.rateOf=own.
  - {name: run, seconds: 30, commonShare: 0.2, rateShare: 0.6}
