name: time-series
group: Compare designs
question: Which design gives the space of expired data back, and what does it write for that?
description: >
  Three simulated nodes take 4 kB records in key order, at about 1 MB/s for six TTLs of 20 s. A tenth of the requests
  read recent records. The cluster purges every 5 s. All designs have their default options, except that a time window
  is a quarter of the TTL.
designs: [time-window, leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  workload: {spec: d, records: 100, overwrites: 0}
  workload.ycsb:
    ttlseconds: 20
    insertorder: ordered
    zeropadding: 10
    fieldcount: 1
    fieldlength: 4000
    insertproportion: 0.9
    readproportion: 0.1
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, repairBytesPerSecond: 256000000}
  cluster.purgeIntervalSeconds: 5
  cluster.purgeGraceSeconds: 3
  engine.time-window.windowMillis: 5000
  expiry.timeline: true
  durability: buffered
  floor: false
  run: {rate: 250, seconds: 120}
phases: [run]
figures: [read-p99]
