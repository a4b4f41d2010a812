name: node-loss
group: Replication and faults
question: What do a node crash and its recovery cost each storage design?
description: >
  Five nodes with N=3, R=2 and W=2 run at the same offered rate for every design. One node is killed as with kill -9,
  and the others store hints for it. It then restarts, recovers from its files and receives the hints while the load
  continues.
answer: {metrics: [outage.recovery-time, outage.read-p99-catch-up]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 30000
  cluster: {nodes: 5, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  floor: false
  run.seconds: 40
  run.rate: 4000
phases: [run]
repeats: 2
# The last node initiates its connections, so recovery time excludes the other nodes' reconnect delay.
faults:
  - {kind: kill, node: 4, at: 10, for: 15}
