name: reproduce
group: RocksDB, Cassandra and the papers
question: Does Rumbench reproduce published results?
description: >
  Each point repeats the set-up of a paper, a formula or another tool, scaled down where its note says so. Checks judge
  only counts, over a fixed number of operations during which writes wait for compaction, so a busy machine hardly
  changes them. Write amplification includes the WAL unless stated.
  Points that overwrite the data less than three times, as their source does, have the warning UNSETTLED.
designs: [leveled, size-tiered, universal, bitcask, wisckey, rocksdb-leveled, rocksdb-universal, rocksdb-blobdb]
optional: [rocksdb-leveled, rocksdb-universal, rocksdb-blobdb]
against: {leveled: rocksdb-leveled, universal: rocksdb-universal}
settings:
  target: engine
  floor: false
  storage: memory
  jvm.compiler: c1
  workload: {spec: a, keyBytes: 16, update: whole-record, distribution: uniform}
  # The references count from a fresh load, and end with a flush.
  workload.forcedFlushes: true
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0, updateproportion: 1}
  engine:
    leveled: {<<: &waiting {debtStopBytes: 1, maxImmutableMemtables: 1}, l0SlowdownTrigger: 4, l0StopTrigger: 4}
    wisckey: {<<: *waiting, l0SlowdownTrigger: 4, l0StopTrigger: 4}
    size-tiered: {<<: *waiting, l0SlowdownTrigger: 64, l0StopTrigger: 96}
    universal: *waiting
    rocksdb-leveled: &rocksdb-waiting {maxImmutableMemtables: 1, l0SlowdownTrigger: 4, l0StopTrigger: 4}
    rocksdb-blobdb: *rocksdb-waiting
# The warm-up does the counted work; it has no time limit.
phases: []

points:
  db-bench-50:
    designs: [leveled, rocksdb-leveled]
    settings: &db-bench
      workload.records: 50000
      storage: channel
      engine.leveled: {blockMinFill: 0.9, compactionJobs: 1}
  db-bench-100:
    designs: [leveled, rocksdb-leveled]
    settings: {<<: *db-bench, workload.records: 100000}

  leveldb-100:
    designs: [leveled]
    settings: &leveldb
      workload: {records: 6250, overwrites: 10}
      workload.ycsb.fieldlength: 984
      engine.leveled:
        {memtableBytes: 256k, logReserveBytes: 256k, tableBytes: 128k, baseLevelBytes: 640k, dynamicLevels: false,
         compactionJobs: 1}
  leveldb-1000:
    designs: [leveled]
    settings: {<<: *leveldb, workload: {records: 62500}}
  leveldb-zipf:
    designs: [leveled]
    settings: {<<: *leveldb, workload: {records: 62500, distribution: zipfian-exact}}

  space-10:
    designs: [leveled]
    settings: &space
      workload.records: 16000
      parity: true
      parity.tableSpace: true
      engine.leveled: {memtableBytes: 32k, logReserveBytes: 32k, baseLevelBytes: 128k, tableBytes: 64k}
  space-4: {designs: [leveled], settings: {<<: *space, engine.leveled.levelMultiplier: 4}}
  # A tree has at most six levels below level 0, so at this ratio the base must hold 1/32 of the data.
  space-2:
    designs: [leveled]
    settings:
      <<: *space
      engine.leveled: {memtableBytes: 32k, logReserveBytes: 32k, baseLevelBytes: 576k, tableBytes: 64k, levelMultiplier: 2}

  ratio-2:
    designs: [leveled, size-tiered]
    settings: &ratio
      workload.records: 40000
      workload.ycsb.fieldlength: 400
      engine.leveled: {memtableBytes: 256k, logReserveBytes: 256k, baseLevelBytes: 1m, tableBytes: 256k}
      engine.size-tiered: {memtableBytes: 256k, logReserveBytes: 256k, minTableBytes: 128k}
      sizeRatio: 2
  ratio-4: {designs: [leveled, size-tiered], settings: {<<: *ratio, sizeRatio: 4}}
  ratio-10: {designs: [leveled, size-tiered], settings: {<<: *ratio, sizeRatio: 10}}

  filters-uniform:
    designs: [leveled]
    settings: &filters
      workload: {records: 200000, overwrites: 0.25, absentShare: 1}
      workload.ycsb: {fieldlength: 48, readproportion: 1, updateproportion: 0}
      engine.leveled:
        {memtableBytes: 64k, logReserveBytes: 64k, tableBytes: 64k, baseLevelBytes: 256k, levelMultiplier: 4,
         l0CompactionTrigger: 1, bloomBitsPerKey: 5, filter: classic, blockCacheBytes: 0}
  filters-monkey:
    designs: [leveled]
    settings: {<<: *filters, engine.leveled.filterAllocation: monkey}

  cleaning-30:
    designs: [bitcask]
    settings: &cleaning
      workload: {records: 8000, overwrites: 12}
      workload.ycsb.fieldlength: 4000
      engine.bitcask:
        {segmentBytes: 256k, smallSegmentBytes: 0, mergeMinimumDeadBytes: 256k, mergeMaximumInputBytes: 512k,
         maximumDeadBytes: 256k}
      engine.bitcask.mergeDeadFraction: 0.345
  cleaning-20: {designs: [bitcask], settings: {<<: *cleaning, engine.bitcask.mergeDeadFraction: 0.23}}

  value-256:
    designs: [wisckey]
    settings: &value
      workload: {records: 100000, overwrites: 0}
      workload.ycsb.fieldlength: 256
      engine.wisckey:
        {separationThresholdBytes: 1, memtableBytes: 64k, tableBytes: 32k, baseLevelBytes: 160k, dynamicLevels: false}
  value-1024: {designs: [wisckey], settings: {<<: *value, workload.ycsb.fieldlength: 1024}}

  rocksdb-paper:
    designs: &with-rocksdb [leveled, universal, rocksdb-leveled, rocksdb-universal]
    settings: &dong
      storage: channel
      workload.records: 500000
      jvm.compiler: tiered
      workload.ycsb: {fieldlength: 100, readproportion: 0.1, updateproportion: 0.9}
      parity: true
      parity.tableSpace: true
      engine.leveled:
        <<: &paper {memtableBytes: 64k, logReserveBytes: 64k, blockCacheBytes: 5800000}
        tableBytes: 64k
        baseLevelBytes: 256k
      engine.universal: {<<: *paper, runTrigger: 12, maxRuns: 12, minMergeWidth: 2, busyMergeWidth: 2, maxSpaceShare: 2}
      engine.rocksdb-leveled: {memtableBytes: 64k, blockCacheBytes: 5800000, tableBytes: 64k, baseLevelBytes: 256k}
      engine.rocksdb-universal:
        {memtableBytes: 64k, blockCacheBytes: 5800000, maxImmutableMemtables: 1, tableBytes: 64m,
         l0CompactionTrigger: 12, l0SlowdownTrigger: 13, l0StopTrigger: 13}
  rocksdb-paper-reads:
    designs: *with-rocksdb
    settings:
      <<: *dong
      workload.ycsb:
        {fieldlength: 100, readproportion: 0.05, scanproportion: 0.05, maxscanlength: 1, updateproportion: 0.9}
      engine.leveled.bloomBitsPerKey: 0
      engine.universal.bloomBitsPerKey: 0
      engine.rocksdb-leveled.bloomBitsPerKey: 0
      engine.rocksdb-universal.bloomBitsPerKey: 0

  blobdb:
    designs: [rocksdb-blobdb]
    settings:
      workload: {records: 100000, overwrites: 1}
      workload.ycsb.fieldlength: 1024
      storage: channel
      parity: true
      engine.rocksdb-blobdb: {memtableBytes: 512k, blobFileBytes: 512k, tableBytes: 16k, baseLevelBytes: 128k}

  cassandra:
    designs: [leveled, size-tiered]
    settings:
      target: embedded
      workload: {records: 8000, keyBytes: 0, update: read-modify-write, distribution: file}
      workload.ycsb: {fieldcount: 10, fieldlength: 400, readproportion: 0.5, updateproportion: 0.5}
      cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1, timeoutMillis: 60000}
      load.inFlight: 4
      parity: true
      engine.size-tiered: {memtableBytes: 3660k, starvationCure: false}
      engine.leveled:
        {memtableBytes: 3660k, dynamicLevels: false, tableBytes: 1m, baseLevelBytes: 10m, l0CompactionBytes: 1m,
         roundRobin: true}

aliases:
  sizeRatio: {engine.leveled.levelMultiplier: "{}", engine.size-tiered.minThreshold: "{}"}

goals:
  - &db-bench-check
    name: write amplification, 50 MB
    point: db-bench-50
    designs: [leveled, rocksdb-leveled]
    metric: engine-write
    of: value
    expected: 5.96
    tolerance: 12%
    source: db_bench of RocksDB 7.8.3
    kind: tool
    method: >
      Bytes that the process passed to write(), by the kernel's count, per byte of keys and values. After
      filluniquerandom, the benchmark overwrite wrote three times the records at 2 MB/s, then flushed and waited for
      compaction. Records of 16 + 1,000 B, no compression, 2 MiB memtables and SSTables, dynamic levels with a base of
      8 MiB, 10 filter bits per key, two background jobs. Repeated runs differ by up to 4 %. The flags were
      --key_size=16 --value_size=1000 --compression_type=none --bloom_bits=10 --write_buffer_size=2097152
      --max_write_buffer_number=4 --target_file_size_base=2097152 --max_bytes_for_level_base=8388608
      --level_compaction_dynamic_level_bytes=true --max_background_jobs=2, with --num, and for the overwrites
      --use_existing_db, --writes and --benchmark_write_rate_limit=2032000.
  - {<<: *db-bench-check, name: "write amplification, 100 MB", point: db-bench-100, expected: 7.88}

  - &leveldb-check
    name: write amplification, 100 MB
    point: leveldb-100
    designs: [leveled]
    metric: engine-write
    of: value
    expected: 7.15
    tolerance: -15% to +5%
    source: LevelDB simulator of Lim et al., FAST 2016
    kind: tool
    method: >
      The simulator is github.com/efficient/msls-eval at 98754bd, with LevelDB's defaults and records of 1,000 B. It ran
      2 million updates of 100,000 keys, and 10 million of a million keys, chosen uniformly. Here
      the data and all of LevelDB's sizes are divided by 16. The tolerance is lopsided because LevelDB compacts its
      SSTables in turn, while leveled picks the one with the least overlap.
  - {<<: *leveldb-check, name: "write amplification, 1 GB", point: leveldb-1000, expected: 13.07}
  - <<: *leveldb-check
    name: write amplification, 63 MB, Zipfian
    point: leveldb-zipf
    expected: 7.28
    method: >
      With Zipfian keys (exponent 0.99) the result depends on the scale, so for this row the simulator's sizes were
      divided by 16 too: 625,000 updates of 62,500 keys. At full size it gives 6.62.

  - &space-check
    name: settled space, size ratio 10
    point: space-10
    designs: [leveled]
    metric: parity.levels-over-last
    of: value
    expected: 1.111
    tolerance: 6%
    source: RocksDB blog, "Dynamic Level Size for Level-Based Compaction", 2015
    kind: formula
    method: >
      With dynamic levels the last level holds the live data, and each level above it 1/T of the next. The post gives
      1.111 for the size ratio T = 10; the same sum, 1 + 1/(T - 1), gives the other values. It describes a tree without
      pending compactions whose base level is negligible; ours is 1/124 of the data, and 1/28 at T = 2.
      Like the post, we divide the size of all levels by that of the last.
  - {<<: *space-check, name: "settled space, size ratio 4", point: space-4, expected: 1.333}
  - {<<: *space-check, name: "settled space, size ratio 2", point: space-2, expected: 2}

  - <<: &merge-model
      metric: engine-write
      source: Cost model of Endure, Huynh et al.
      kind: formula
      method: >
        With size ratio T, an entry is merged (T - 1)/2 times per level under leveling and (T - 1)/T times under
        tiering, and the number of levels falls with log T (github.com/BU-DiSC/endure, cost_function.py). So as T grows
        leveling writes more and tiering less, and at T = 2 they are equal. Each row is a ratio of write amplifications.
    name: leveling, T = 4 over T = 2
    designs: [leveled]
    point: ratio-4
    againstPoint: ratio-2
    atLeast: 1
    missReason: >
      The two are equal within 2 %, so the order depends on the run. The model merges whole levels and lets the cost
      per level vanish at T = 1. Compacting single SSTables also pays for each level that an entry enters, and T = 2 has
      twice as many levels.
  - {<<: *merge-model, name: "leveling, T = 10 over T = 4", designs: [leveled], point: ratio-10, againstPoint: ratio-4,
     atLeast: 1}
  - {<<: *merge-model, name: "tiering, T = 4 over T = 2", designs: [size-tiered], point: ratio-4, againstPoint: ratio-2,
     atMost: 1}
  - {<<: *merge-model, name: "tiering, T = 10 over T = 4", designs: [size-tiered], point: ratio-10, againstPoint: ratio-4,
     atMost: 1}
  - {<<: *merge-model, name: "tiering over leveling, T = 2", designs: [size-tiered], point: ratio-2, againstDesign: leveled,
     expected: 1, tolerance: 15%}

  - &filters-check
    name: false positives, equal bits per level
    point: filters-uniform
    designs: [leveled]
    metric: false-positives
    of: value
    expected: 0.362
    tolerance: 10%
    source: Monkey, Dayan et al., SIGMOD 2017
    kind: formula
    method: >
      A get of an absent key costs the sum of the false positive rates of all levels. With 5 bits per key each filter
      has the rate p = exp(-5 ln² 2) = 0.0905, so four levels cost 4p. Monkey's allocation of the same memory costs
      p T^(T/(T - 1)) / (T - 1), here with T = 4; this closed form is taken from Endure's cost model.
    missReason: >
      The formula probes all four levels. Our small levels do not cover the whole key range, so a get probes 3.5 filters
      on average. The rate per probed filter is 0.091, as the formula has it.
  - {<<: *filters-check, name: "false positives, Monkey's allocation", point: filters-monkey, expected: 0.192,
     missReason: ~}

  - &cleaning-check
    name: write amplification at space 1.3
    point: cleaning-30
    designs: [bitcask]
    metric: engine-write
    of: value
    expected: 2.35
    tolerance: 15%
    source: Xiang and Kurkoski, arXiv 1110.4245
    kind: measured
    method: >
      Their simulation of greedy garbage collection under uniform writes, with 30 % spare space. Bitcask has no fixed
      capacity, so its merge threshold is set to give that mean space, which the second row verifies.
  - {<<: *cleaning-check, name: mean space 1.3, kind: setup, metric: engine-space-mean, expected: 1.3, tolerance: 2%}
  - &cleaning-formula
    <<: *cleaning-check
    name: write amplification at space 1.2
    point: cleaning-20
    expected: 3.19
    source: Cost of log cleaning
    kind: formula
    method: >
      Cleaning segments with the live fraction u writes 1/(1 - u) bytes per new byte. Under uniform writes, cleaning the
      oldest segment first needs the space ln(u)/(u - 1), which is 1.2 at u = 0.686.
  - {<<: *cleaning-formula, name: mean space 1.2, kind: setup, metric: engine-space-mean, expected: 1.2, tolerance: 2%}

  - <<: &wisckey-check
      point: value-1024
      designs: [wisckey]
      metric: engine-write-load
      source: WiscKey, Lu et al., FAST 2016
      kind: formula
      method: >
        The paper's estimate (10 × 16 + 1,024) / (16 + 1,024) writes each key ten times and each value once, so it falls
        as values grow. It omits the pointers in the tree and the keys in the value log, so ours may be 25 % higher.
        We load 100,000 records in random order, with LevelDB's sizes divided by 64.
    name: write amplification, 1 KiB values
    of: value
    expected: 1.14
    tolerance: -10% to +25%
  - {<<: *wisckey-check, name: 1 KiB values over 256 B values, againstPoint: value-256, atMost: 1}

  - &paper-check
    name: writes per flushed byte
    point: rocksdb-paper
    designs: [leveled]
    metric: parity.write-per-flush
    of: value
    expected: 16.07
    tolerance: 20%
    source: Dong et al., FAST 2021, table 3
    kind: measured
    method: >
      RocksDB 5.9 with a block cache of 10 % of the data, and 12 sorted runs for tiered compaction; writes exclude the
      WAL. The table states no data size. We assume 500 million records of 16 + 100 B, about the largest size of its
      table 4, and RocksDB's default sizes, and divide all by about 1,000. A tenth of our operations are gets.
  - {<<: *paper-check, designs: [universal], expected: 4.8}
  - {<<: *paper-check, name: file reads per get, metric: file-reads, expected: 0.99, tolerance: 5%}
  - {<<: *paper-check, name: file reads per get, designs: [universal], metric: file-reads, expected: 1.03, tolerance: 5%}

  - &blind-space
    <<: *paper-check
    name: mean space overhead
    metric: parity.table-overhead-mean
    expected: 9.5
    tolerance: 20%
    source: Dong et al., FAST 2021, table 3, blind
    method: >
      The same table and set-up. These tolerances were fixed before the first run. Space is that of the SSTables over
      their size after the load of distinct keys, minus one. It is sampled ten times a second, from the second overwrite
      on. A seek is a scan of one row. Reads are those that miss the block cache.
    missReason: >
      Our misses are all too high, by a fifth to a third. The paper states no data size, so the number of our levels and
      sorted runs is an assumption. Where RocksDB misses too, the cause is the set-up and not our engines. It counts no
      reads of seeks.
  - {<<: *blind-space, designs: [universal], expected: 45.5}
  - &blind-peak {<<: *blind-space, name: "largest space overhead", metric: parity.table-overhead-max, expected: 9.8}
  - {<<: *blind-peak, designs: [universal], expected: 94.4}
  - &blind-gets
    {<<: *blind-space, name: "reads per get without filter", point: rocksdb-paper-reads, metric: file-reads,
     expected: 1.7}
  - {<<: *blind-gets, designs: [universal], expected: 3.39}
  - &blind-seeks {<<: *blind-gets, name: "reads per seek", metric: scan-file-reads, expected: 1.84}
  - {<<: *blind-seeks, designs: [universal], expected: 4.8}

  - &cassandra-check
    name: write amplification without log
    point: cassandra
    designs: [leveled]
    metric: parity.table-write
    of: value
    expected: 6.03
    tolerance: 5%
    source: Apache Cassandra 5.0.9
    kind: tool
    method: >
      Flushed and compacted bytes per byte written, as ./rumbench run cassandra measures them on one Cassandra node with
      the leveled and the size-tiered strategy: 8,000 records of 4 kB, flushes of 3.6 MiB, leveled SSTables of 1 MiB.
  - {<<: *cassandra-check, designs: [size-tiered], expected: 1.69}

  - name: writes per flushed byte
    point: blobdb
    designs: [rocksdb-blobdb]
    metric: parity.write-per-flush
    of: value
    expected: 1.7
    tolerance: 20%
    source: RocksDB blog, "Integrated BlobDB", 2021
    kind: measured
    method: >
      The post reports 1.4 to 1.7 without the WAL, for overwriting 1 TB of values from 1 KB to 1 MB once. We overwrite
      100 MB of 1 KiB values once, and compare with the upper end, since keys weigh most beside small values.
    missReason: >
      Our load is not the post's, which draws keys with replacement and has no GC, so that only 63 % of its blobs are live
      when the overwrite begins. The driver loads distinct keys. A program that calls RocksDB directly at our sizes wrote
      1.57 after the post's load and 1.89 after ours.
