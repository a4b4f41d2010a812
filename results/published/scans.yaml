name: scans
question: Does WiscKey's prefetch change the order of scans?
designs: [leveled, wisckey]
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
  one-client: {settings: {max.inFlight: 1}}
  64-clients: {settings: {max.inFlight: 64}}
figures: [max-throughput]
