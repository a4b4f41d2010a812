name: datacenter-loss
question: When the client's data centre is lost, which consistency level stays available, and which writes survive?
description: >
  Six nodes each hold a replica of every key, in two data centres 40 ms apart (one way). The client offers 600 operations
  a second, half of them inserts, so that no overwrite hides a loss. After five seconds its data centre is lost.
  local: local-quorum. local-cut: the same, but the link between the data centres fails a second earlier. each:
  each-quorum. quorum: four of the six replicas. quorum-3dc: the same over three data centres. Expected: local quorums
  are fast and fail over, but lose the writes that had not arrived elsewhere. The others pay a round trip per request and
  lose nothing, but stay available only with a third data centre.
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
figures: [datacenter.availability, datacenter.lost-writes]
