name: tail-latency
group: Start here
question: How many requests per second saturate the disk, and how slow are reads before that?
description: >
  Three nodes hold eight times their memory, each on its own modelled disk. All designs are offered the same rate, by
  default two thirds of the first design's saturation throughput. Simulated designs are also offered 90 % of their own.
  With an external design, all run on the real clock, on emulated disks. Each design runs by default, and with the reads
  of its background work limited to 40 % of what the disk can move.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  emulateIfNeeded: true
  jvm.jitWarmUpSeconds: 10
  device: cloud
  device.directReads: true
  durability: buffered
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  memory.autoRatio: 8
  workload: {spec: a, dataBytes: 125MB, update: whole-record, preconditioning: 2, fitWarmUp: true}
  workload.ycsb: {fieldcount: 1, fieldlength: 10000}
  ladder: {target: 20ms, percentile: p99, fitDevice: true}
  rate.acrossPoints: true
  slowRequests: run
# The phase run has one rate for all designs. The numbered steps run only with ladder.steps=all.
phases:
  - {name: probe, arrival: closed}
  - {name: gauge, rateShare: 0.4}
  - {name: step1, commonShare: 0.5}
  - {name: run, commonShare: 1}
  - {name: step3, commonShare: 1.4}
  - {name: step4, commonShare: 2}
  - {name: step5, commonShare: 2.8}
  - {name: step6, commonShare: 4}
  - {name: step7, commonShare: 5.6}
  - {name: step8, commonShare: 8}
  - {name: own90, rateShare: 0.9}
points:
  default: {settings: {ladder.backgroundShare: 0}}
  limited: {settings: {ladder.backgroundShare: 0.4}}
  # These vary one assumption about the volume each, without a rate limit.
  reads-first: {maxRepeats: 0, settings: {ladder.backgroundShare: 0, device.order: reads-first}}
  depth-12: {maxRepeats: 0, settings: {ladder.backgroundShare: 0, device.totalWriteBackDepth: 12}}
  depth-48: {maxRepeats: 0, settings: {ladder.backgroundShare: 0, device.totalWriteBackDepth: 48}}
  short-burst: {maxRepeats: 0, settings: {ladder.backgroundShare: 0, device.byteBurstMillis: 31}}
labels:
  limited: rate-limited
  reads-first: reads served first
  depth-12: 12 writes in flight
  depth-48: 48 writes in flight
  short-burst: a burst of bytes of 31 ms
figures: [ladder.disk-load, read-p99, read-p999, write-p99]
