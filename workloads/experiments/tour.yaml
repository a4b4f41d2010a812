name: tour
group: Start here
question: How much does each design write, read and store for the same workload?
description: >
  The quickstart's data and memory budget on a single engine. Amplification is counted over the same operations for
  every design, so a busy machine hardly changes it.
next: >
  The tour leaves out the cluster and latency, and is too short to compare throughput. ./rumbench run quickstart adds
  them; ./rumbench advise forecasts these costs for your data size.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: engine
  floor: false
  workload: {spec: a, records: 20000, update: whole-record, autoOverwrites: 6, fitWarmUp: true}
  memory.autoRatio: 5
  max: {seconds: 1}
phases: [max]
timings: false
figures: [engine-write, file-reads, engine-space-mean]
