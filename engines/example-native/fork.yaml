question: What does your fork of RocksDB change against its base?
description: >
  Both run the same options. Without an OPTIONS file, write buffers, SSTables and block cache follow budgetBytes.
  Stall time and throughput need five repeats.
designs: [base, fork]
against: {fork: base}
settings:
  target: engine
  floor: false
  engine.base.library: target/libbase.so
  engine.fork.library: target/libfork.so
  engine.*.budgetBytes: 16m
  workload: {spec: a, dataBytes: 80MB, update: whole-record, distribution: uniform}
phases: [max]
answer: {metrics: [engine-write, file-reads, engine-space-mean]}
figures: [engine-write, file-reads, engine-space-mean, max-throughput, stall-time]
