name: in-memory
group: Compare designs
listed: false
question: What does each storage-engine design cost when its data fit in memory?
description: >
  Each design has its default memory, and the page cache serves the remaining reads. Latency is then mostly CPU time and
  scheduling; compare it with the no-op engine.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 50000
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  jvm.warmUpSeconds: 25
  slowRequests: open-loop
  max.settle: true
phases:
  - max
  # One offered rate for all designs, with CPU headroom. rateShare applies only with --set run.rateOf=own.
  - {name: run, seconds: 15, commonShare: 0.125, rateShare: 0.6}
