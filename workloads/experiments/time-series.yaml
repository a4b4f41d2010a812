name: time-series
group: Compare designs
listed: false
question: Which design gives the space of expired data back, and what does it write for that?
description: >
  Three simulated nodes take 4 kB records at about 1 MB/s for six TTLs of 20 s. A tenth of the requests read recent
  records. The cluster purges every 5 s. Every design drops expired files, with keys in order and at random. A time
  window is a quarter of the TTL, and WiscKey flushes as often, because its values are freed through its SSTables. The
  other points add periodic compaction, or turn the dropping off.
designs: [time-window, leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  workload: {spec: d, records: 100, overwrites: 0}
  workload.ycsb:
    ttlseconds: 20
    zeropadding: 10
    fieldcount: 1
    fieldlength: 4000
    insertproportion: 0.9
    readproportion: 0.1
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, repairBytesPerSecond: 256000000}
  cluster.purgeIntervalSeconds: 5
  cluster.purgeGraceSeconds: 3
  engine.time-window.windowMillis: 5000
  engine.wisckey.flushPeriodMillis: 5000
  engine.*.dropExpired: true
  jvm: {gc: serial, compiler: c1}
  expiry.timeline: true
  durability: buffered
  floor: false
  run: {rate: 250, seconds: 120}
phases: [run]
points:
  ordered: {settings: {workload.ycsb.insertorder: ordered}}
  random: {settings: {workload.ycsb.insertorder: hashed}}
  random-periodic:
    designs: [leveled, size-tiered, wisckey]
    settings: {workload.ycsb.insertorder: hashed, engine.*.periodicCompactionMillis: 10000}
  ordered-no-drop:
    designs: [leveled, size-tiered, bitcask, wisckey]
    settings: {workload.ycsb.insertorder: ordered, engine.*.dropExpired: false}
figures: [expiry.space, expiry.writes]
