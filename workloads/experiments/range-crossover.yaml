name: range-crossover
group: Compare designs
listed: false
question: At what value size does a value log scan as fast as an LSM tree?
description: >
  Scans of 100 rows run with a cold page cache, on stores loaded in random order and in key order. There are few enough
  scans that most rows are read for the first time. Source: WiscKey (FAST 2016). After a random load the tree reads
  sequentially and benefits from readahead, while the value log reads at random.
answer: {metrics: [max-throughput]}
designs: [leveled, wisckey]
settings:
  target: engine
  floor: false
  cache: cold
  workload.spec: e
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb: {fieldcount: 1, scanproportion: 1, insertproportion: 0, minscanlength: 100, maxscanlength: 100}
  max: {inFlight: 1, seconds: 60}
  engine:
    leveled: {blockCacheBytes: 1m}
    wisckey: {blockCacheBytes: 1m, separationThresholdBytes: 1}
phases: [max]
points:
  random-64: {settings: {workload.ycsb.fieldlength: 64, workload.records: 1000000, max.operations: 3000}}
  random-256: {settings: {workload.ycsb.fieldlength: 256, workload.records: 500000, max.operations: 1500}}
  random-1024: {settings: {workload.ycsb.fieldlength: 1024, workload.records: 250000, max.operations: 800}}
  random-4096: {settings: {workload.ycsb.fieldlength: 4096, workload.records: 120000, max.operations: 400}}
  random-16384: {settings: {workload.ycsb.fieldlength: 16384, workload.records: 30000, max.operations: 100}}
  ordered-64: {settings: {workload.ycsb.fieldlength: 64, workload.ycsb.insertorder: ordered, workload.records: 1000000, max.operations: 3000}}
  ordered-256: {settings: {workload.ycsb.fieldlength: 256, workload.ycsb.insertorder: ordered, workload.records: 500000, max.operations: 1500}}
  ordered-1024: {settings: {workload.ycsb.fieldlength: 1024, workload.ycsb.insertorder: ordered, workload.records: 250000, max.operations: 800}}
  ordered-4096: {settings: {workload.ycsb.fieldlength: 4096, workload.ycsb.insertorder: ordered, workload.records: 120000, max.operations: 400}}
  ordered-16384: {settings: {workload.ycsb.fieldlength: 16384, workload.ycsb.insertorder: ordered, workload.records: 30000, max.operations: 100}}
goals:
  - {name: small values scan slowly from the log, point: random-64, designs: [wisckey], againstDesign: leveled, metric: max-throughput, atMost: 0.5}
  - {name: large values close the gap, point: random-16384, designs: [wisckey], againstDesign: leveled, metric: max-throughput, atLeast: 0.8}
  - {name: an ordered load helps the log, point: ordered-64, designs: [wisckey], againstPoint: random-64, metric: max-throughput, atLeast: 1}
  - {name: an ordered load closes the gap at 4 KiB, point: ordered-4096, designs: [wisckey], againstDesign: leveled, metric: max-throughput, atLeast: 0.8}
