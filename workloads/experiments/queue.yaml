name: queue
group: Compare designs
question: What does a scan from the head of a queue cost as deletes add up, with point deletes and with range deletes?
description: >
  A single engine without a cache holds a queue of about 30,000 records of 200 B, in key order. For every 100 inserts on
  average, a consumer deletes the 100 oldest records, one by one or as one range. About 400 scans for the first live
  record are spread over the run. Compaction removes the deleted records meanwhile.
answer: {metrics: [scan-file-bytes, engine-space-mean]}
designs: [leveled, size-tiered, wisckey, rocksdb-leveled]
optional: [rocksdb-leveled]
settings:
  target: engine
  floor: false
  storage: channel
  # A scan passes the same blocks again and again, so any cache would decide the ranking by its size.
  memory.budgetMiB: 0
  engine.*.blockCacheBytes: 0
  # The sizes of a budget of 4 MiB, so that the trees have several levels.
  engine.leveled: &tree {memtableBytes: 1m, baseLevelBytes: 4m, tableBytes: 512k}
  engine.rocksdb-leveled: *tree
  engine.size-tiered: {memtableBytes: 1m, minTableBytes: 256k}
  engine.wisckey: {memtableBytes: 128k, baseLevelBytes: 256k, tableBytes: 128k, segmentBytes: 1m}
  # A small JVM needs no cooldown between cells.
  jvm.heapMiB: 192
  workload: {spec: delete, records: 30000, update: whole-record}
  # The alias deletes is written for this deletebatch, and is scaled for another.
  workload.referenceBatch: 100
  workload.ycsb:
    fieldcount: 1
    fieldlength: 200
    insertorder: ordered
    zeropadding: 10
    readproportion: 0
    deletebatch: 100
    scanproportion: 400
    scanstart: head
    minscanlength: 1
    maxscanlength: 1
phases: []
aliases:
  deletes:
    # The amplification phase pauses for compaction, so its counts do not depend on the machine's speed.
    workload.countedOperations: "{}"
    # The proportions are weights, so that every point has about as many scans.
    workload.ycsb.insertproportion: "{}"
    workload.ycsb.deleteproportion: "{}e-2"
sweep:
  deletes: [100000, 200000]
  workload.ycsb.deletemethod: [point, range]
labels:
  deletes: "about {} deletes"
  workload.ycsb.deletemethod: "{} deletes"
figures: [scan-file-bytes, engine-space-mean, scan-file-reads]
