# The built-in experiment queue without its timings, for which its phases are too short.
name: queue
question: What does a scan from the head of a queue cost as deletes add up, with point deletes and with range deletes?
description: >
  A single engine with 4 MiB of memory holds a queue of 30,000 records of 200 B, in key order. For every 100 inserts, a
  consumer deletes the 100 oldest records, one by one or as one range. About 400 scans for the first live record are
  spread over the run, so the average scan follows half of the deletes. Compaction removes tombstones meanwhile.
next: >
  The tombstones still pile up while the queue is measured, so the warning that it is in no steady state is expected.
answer: {metrics: [scan-file-reads]}
designs: [leveled, size-tiered, wisckey, rocksdb-leveled]
settings:
  target: engine
  floor: false
  storage: channel
  memory.budgetMiB: 4
  # A small JVM needs no cooldown between cells.
  jvm.heapMiB: 192
  workload: {spec: delete, records: 30000, update: whole-record, overwrites: 0}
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
  max: {inFlight: 1, seconds: 120}
phases: [max]
timings: false
aliases:
  # The proportions are weights, so that every point has about as many scans.
  deletes:
    max.operations: "{}"
    workload.ycsb.insertproportion: "{}"
    workload.ycsb.deleteproportion: "{}e-2"
sweep:
  deletes: [10000, 50000]
  workload.ycsb.deletemethod: [point, range]
labels:
  deletes: "about {} deletes"
  workload.ycsb.deletemethod: "{} deletes"
figures: [scan-file-reads]
