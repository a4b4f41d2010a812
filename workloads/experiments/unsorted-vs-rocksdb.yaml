name: unsorted-vs-rocksdb
group: RocksDB, Cassandra and the papers
listed: false
question: How do Bitcask, WiscKey and the in-memory store compare with RocksDB and BlobDB?
description: >
  Each cell is one engine with scattered 16 B keys, equal options where both sides have them, no compression unless
  stated, checksum verification on every file read, and two background threads. Cached reads follow a phase that reads
  every record. Puts use one write() each. Puts of 1,000 B follow two million overwrites (at most 30 s), so they include
  steady-state merges and compactions; puts of 4 KiB follow loading, before any GC. Write amplification, which includes
  all logs, and space are judged at point paced: three overwrites of 400 MB at 10,000 op/s, because the closed loop of
  point overwrite defers GC. Lower paced.rate if either side falls behind. Loading involves no GC. RocksDB's bytes come
  from its tickers, Rumbench's from the ledger. The two cold scans differ only in prefetching. The in-memory store is
  compared with the memory-mapped Bitcask beneath it; at the last point its data are four times its memory. RocksDB's
  throughput includes the cost of its Java binding, which docs/internals/external.md quantifies, and of computing
  the CRC32C of its WAL in software.
answer: {metrics: [max-throughput]}
designs: [bitcask, wisckey, memory, rocksdb-leveled, rocksdb-blobdb]
against: {bitcask: rocksdb-leveled, wisckey: rocksdb-blobdb, memory: bitcask}
repeats: 7
settings:
  target: engine
  floor: false
  workload.overwrites: 0
  workload.records: 1000000
  workload.keyBytes: 16
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  cluster.backgroundThreads: 2
  jvm.heapMiB: 2048
  load.inFlight: 1
  warm: {inFlight: 1, seconds: 30, operations: 2000000}
  max: {inFlight: 1, seconds: 5}
  overwrite: {inFlight: 1, seconds: 900, operations: 3000000}
  paced: {inFlight: 1024, seconds: 900, operations: 1200000, rate: 10000}
  engine:
    bitcask: {segmentBytes: 64m}
    wisckey: {segmentBytes: 16m, memtableBytes: 16m, baseLevelBytes: 64m, blockCacheBytes: 1536m}
    memory: {memoryBytes: 1536m, segmentBytes: 64m}
    rocksdb-leveled: {memtableBytes: 16m, baseLevelBytes: 64m, blockCacheBytes: 1536m}
    rocksdb-blobdb: {memtableBytes: 16m, baseLevelBytes: 64m, blockCacheBytes: 1536m, blobFileBytes: 16m}
phases:
  - {name: warm, arrival: closed}
  - max
  - {name: overwrite, arrival: closed}
  - {name: paced, arrival: uniform}
points:
  read:
    designs: [bitcask, wisckey, rocksdb-leveled, rocksdb-blobdb]
    phases: [warm, max]
    settings: {workload.spec: c}
  put-1000:
    designs: [bitcask, rocksdb-leveled]
    phases: [warm, max]
    settings: {workload.ycsb: {readproportion: 0, updateproportion: 1}}
  put-4096:
    designs: [wisckey, rocksdb-leveled]
    phases: [max]
    settings: {workload.records: 250000, workload.ycsb: {fieldlength: 4096, readproportion: 0, updateproportion: 1}}
  overwrite:
    designs: [wisckey, rocksdb-blobdb]
    phases: [overwrite]
    settings: {workload.ycsb: {readproportion: 0, updateproportion: 1}, engine.wisckey: {blockCacheBytes: 64m, collectDeadShare: 0.15}}
  paced:
    designs: [wisckey, rocksdb-blobdb]
    phases: [paced]
    settings:
      workload.records: 400000
      workload.ycsb: {readproportion: 0, updateproportion: 1}
      engine.wisckey: {blockCacheBytes: 64m, collectDeadShare: 0.15}
  scan-ahead:
    designs: [wisckey]
    phases: [max]
    settings:
      workload.spec: e
      workload.records: 250000
      workload.ycsb: {fieldlength: 4096, scanproportion: 1, insertproportion: 0, minscanlength: 100, maxscanlength: 100}
      cache: cold
  scan-plain:
    designs: [wisckey]
    phases: [max]
    settings:
      workload.spec: e
      workload.records: 250000
      workload.ycsb: {fieldlength: 4096, scanproportion: 1, insertproportion: 0, minscanlength: 100, maxscanlength: 100}
      cache: cold
      engine.wisckey.scanPrefetch: 0
  mapped:
    designs: [bitcask, memory]
    phases: [warm, max]
    settings: {workload.spec: c, storage: mapped}
  lz4:
    designs: [bitcask, memory]
    phases: [warm, max]
    settings: {workload.spec: c, storage: mapped, workload.valueCompressibility: 0.5, engine.memory.compression: lz4}
  small-memory:
    designs: [bitcask, memory, wisckey, rocksdb-leveled]
    phases: [warm, max]
    settings:
      workload.spec: c
      workload.distribution: zipfian-exact
      engine:
        memory: {memoryBytes: 256m, admission: tinylfu}
        wisckey: {blockCacheBytes: 224m}
        rocksdb-leveled: {blockCacheBytes: 224m}
goals:
  - {name: "cached point read, 1,000 B", point: read, designs: [bitcask], figure: max-throughput, atLeast: 2}
  - {name: "cached point read, 1,000 B", point: read, designs: [wisckey], figure: max-throughput, atLeast: 1.3}
  - {name: "put without sync, 1,000 B", point: put-1000, figure: max-throughput, atLeast: 2}
  - name: "put without sync, 4 KiB"
    point: put-4096
    designs: [wisckey]
    againstDesign: rocksdb-leveled
    figure: max-throughput
    atLeast: 2
  - {name: write amplification before value-log GC, point: put-4096, designs: [wisckey], figure: engine-write-load, of: value, atMost: 1.1}
  - {name: mean space under overwrites, point: paced, designs: [wisckey], figure: engine-space-mean, of: value, atMost: 1.5}
  - {name: write amplification of them, point: paced, designs: [wisckey], figure: engine-write, of: value, atMost: 2.5}
  - {name: "cold scan of 4 KiB values, ahead", point: scan-ahead, designs: [wisckey], againstPoint: scan-plain, figure: max-throughput, atLeast: 3}
  - {name: "cached point read, in memory", point: mapped, designs: [memory], figure: max-throughput, atLeast: 1}
  - {name: "cached point read, LZ4", point: lz4, designs: [memory], figure: max-throughput, atLeast: 0.5}
  - {name: memory bound of 256 MiB, point: small-memory, designs: [memory], figure: memory-peak, of: value, atMost: 268.8MiB}
