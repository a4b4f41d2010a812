name: scans
question: Does WiscKey's prefetch change the order of scans?
designs: [leveled, size-tiered, wisckey]
answer: {metrics: [max-throughput], compare: designs}
settings:
  target: simulated
  device: nvme
  device.directReads: false
  floor: false
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  workload: {spec: e, records: 32000, update: whole-record, ageing: 3, overwrites: 0}
  memory.budgetMiB: 4
  max: {seconds: 6}
phases: [max]
points:
  # One client needs longer for a cycle of flushes and compactions.
  one-client: {settings: {max.inFlight: 1, max.seconds: 360}}
  64-clients: {settings: {max.inFlight: 64}}
labels: {one-client: one client, 64-clients: 64 clients}
figures: [max-throughput]
