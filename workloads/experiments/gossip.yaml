name: gossip
group: Replication and faults
listed: false
question: What does gossip save over all-to-all heartbeats, and how much later does it detect a failure?
description: >
  The nodes' failure detectors run without nodes around them, from 5 to 200 members, over modelled TCP links that lose
  1 % of their packets. Beside them, five whole simulated nodes serve a light load with the same kind of heartbeats.
  The storage design plays no part.
designs: [memory]
settings:
  target: simulated
  workload.spec: a
  workload.records: 1000
  cluster.nodes: 5
  gossip: {maxMembers: 200, lossPercent: 1}
  run.seconds: 5
  run.rate: 1000
phases: [run]
points:
  all-to-all: {settings: {cluster.heartbeats: all-to-all}}
  gossip: {settings: {cluster.heartbeats: gossip}}
