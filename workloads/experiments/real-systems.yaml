name: real-systems
group: RocksDB, Cassandra and the papers
question: How much do our designs and their real counterparts write at equal space amplification?
description: >
  Each of our designs runs with each of its presets, and each external engine with its default rules at the same sizes.
  All are single engines with the same memory and updates, which pause for compaction. Three overwrites of the data age
  the store; the next six count.
next: >
  --set workload.distribution=uniform repeats this with uniform keys. docs/external.md says how to add LevelDB.
designs: [leveled, size-tiered, bitcask, wisckey, rocksdb-leveled, rocksdb-universal, rocksdb-blobdb]
settings:
  target: engine
  floor: false
  frontier: true
  frontier.phase: amplification
  space.sweepExternal: false
  storage: channel
  memory: {budgetMiB: 16, sizesMiB: 8}
  workload: {spec: a, records: 100000, update: whole-record, overwrites: 6}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0, updateproportion: 1}
phases: []
sweep:
  space.step: [-3, -2, -1, 0, 1, 2]
figures: [frontier.write, frontier.space]
