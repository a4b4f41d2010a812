name: queue
group: Compare designs
question: What does a scan from the head of a queue cost as deletes add up, with point deletes and with range deletes?
description: >
  A bare engine with 4 MiB of memory holds a queue of 50,000 records of 200 B, in key order. For every 100 inserts or so,
  a consumer deletes the 100 oldest records, one by one or as one range, and a scan asks for the first live record.
  The scans are spread over the whole run, so the average one follows half of the deletes. Compaction removes tombstones
  meanwhile.
next: >
  Our designs step over every key that a range delete covers, whereas RocksDB seeks past them. That cost belongs to our
  implementation, not to the designs.
answer: {metrics: [scan-file-reads, read-p50]}
designs: [leveled, size-tiered, wisckey, rocksdb-leveled]
optional: [rocksdb-leveled]
settings:
  target: engine
  floor: false
  storage: channel
  memory.budgetMiB: 4
  workload: {spec: delete, records: 50000, update: whole-record, overwrites: 0}
  workload.ycsb:
    fieldcount: 1
    fieldlength: 200
    insertorder: ordered
    zeropadding: 10
    readproportion: 0
    insertproportion: 0.98
    # With batches of 100, a run deletes about as many records as it has operations.
    deleteproportion: 0.01
    deletebatch: 100
    scanproportion: 0.01
    scanstart: head
    minscanlength: 1
    maxscanlength: 1
  run: {arrival: closed, inFlight: 1, seconds: 120}
phases: [run]
sweep:
  run.operations: [10000, 30000, 100000]
  workload.ycsb.deletemethod: [point, range]
labels:
  run.operations: "{} deleted records"
  workload.ycsb.deletemethod: "{} deletes"
figures: [scan-file-reads, read-p50]
