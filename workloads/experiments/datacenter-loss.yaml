name: datacenter-loss
group: Replication and faults
listed: false
question: When the client's data centre is lost, which consistency level stays available, and which writes survive?
description: >
  Six nodes each hold a replica of every key, in two data centres 40 ms apart (one way). The client offers 600
  operations a second, half of them inserts, so that no overwrite hides a loss. After five seconds its data centre is
  lost. local: local-quorum. local-cut: the same, but the link between the data centres fails a second earlier. each:
  each-quorum. quorum: four of the six replicas. quorum-3dc: the same over three data centres.
answer: {metrics: [datacenter.availability, datacenter.lost-writes]}
designs: [leveled]
settings:
  workload.spec: d
  workload.ycsb: {readproportion: 0.5, insertproportion: 0.5}
  workload.distribution: uniform
  workload.records: 2000
  workload.overwrites: 0
  cluster.nodes: 6
  topology: {datacenters: 2, replicas: 3, latencyMillis: 40}
  datacenter.lossAtSeconds: 5
  floor: false
  load.inFlight: 256
  run: {seconds: 11, rate: 600, inFlight: 2048}
phases: [run]
points:
  local: {settings: {cluster.level: local-quorum}}
  local-cut: {settings: {cluster.level: local-quorum, datacenter.partitionSeconds: 1}}
  each: {settings: {cluster.level: each-quorum}}
  quorum: {settings: {cluster.level: quorum}}
  quorum-3dc: {settings: {cluster.level: quorum, topology.datacenters: 3, topology.replicas: 2}}
labels:
  local: local-quorum
  local-cut: local-quorum after a partition
  each: each-quorum
  quorum-3dc: quorum in three data centres
figures: [datacenter.availability, datacenter.lost-writes]
goals:
  - {name: a local write needs no round trip, point: local, metric: datacenter.write-p50-before, of: value, atMost: 40ms}
  - {name: local quorums fail over, point: local, metric: datacenter.availability, of: value, atLeast: 99}
  - {name: local quorums lose writes in transit, point: local, metric: datacenter.lost-writes, of: value, atLeast: 1}
  - {name: a global write needs a round trip, point: quorum, metric: datacenter.write-p50-before, of: value, atLeast: 80ms}
  - {name: each-quorum loses no write, point: each, metric: datacenter.lost-writes, of: value, atMost: 0}
  - {name: each-quorum is unavailable, point: each, metric: datacenter.availability, of: value, atMost: 0}
  - {name: quorum loses no write, point: quorum, metric: datacenter.lost-writes, of: value, atMost: 0}
  - {name: quorum is unavailable with two data centres, point: quorum, metric: datacenter.availability, of: value, atMost: 0}
  - {name: quorum loses no write with three, point: quorum-3dc, metric: datacenter.lost-writes, of: value, atMost: 0}
  - {name: quorum stays available with three, point: quorum-3dc, metric: datacenter.availability, of: value, atLeast: 99}
