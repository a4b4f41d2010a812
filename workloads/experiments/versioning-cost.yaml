name: versioning-cost
group: Replication and faults
listed: false
question: What does read-before-write on the replicas cost each design?
description: >
  With last-write-wins a replica does a blind write. With siblings it reads the record, merges and writes the result;
  the write also takes an extra hop through one replica, and clocks cost CPU time. The memory design pays only for the
  hop and the clocks, since all records are in memory. What other designs lose beyond that is the read, and the clocks
  that compactions copy. Whole records are overwritten uniformly, so concurrent puts and siblings are rare. Tail latency
  of a single repeat depends on which flushes and compactions fall into it.
answer: {metrics: [max-throughput, write-p99]}
designs: [memory, bitcask, wisckey, leveled, size-tiered]
settings:
  workload.spec: a
  workload.update: whole-record
  workload.distribution: uniform
  workload.records: 10000
  workload.ycsb: {readproportion: 0, updateproportion: 1}
  engine.memory.memoryBytes: 128m
  max.inFlight: 32
  run: {seconds: 15, rate: 1000}
sweep:
  version.mode: [last-write-wins, dotted-version-vectors]
figures: [max-throughput, write-p99, write-p999, read-before-write]
goals:
  - {name: a blind write reads nothing, point: last-write-wins, metric: read-before-write, of: value, atMost: 0}
  - {name: memory reads nothing, point: dotted-version-vectors, designs: [memory], metric: read-before-write, of: value, atMost: 0}
  - {name: a log reads about one record, point: dotted-version-vectors, designs: [bitcask, wisckey], metric: read-before-write, of: value, atLeast: 500B, atMost: 2kB}
