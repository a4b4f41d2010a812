name: log-stacking
group: Disks and flash
listed: false
question: How much does a flash drive add to each design's write amplification, with and without TRIM and write streams?
description: >
  Three simulated nodes each keep 32 MiB of records on a modelled drive of 128 MiB, the same for every design. Memtables,
  tables, segments, write-back requests and erase blocks are all a quarter of their default size,
  except that the memtable and base level of an LSM tree are half. Uniform overwrites
  write the drive's capacity three times before the measurement begins; then every design takes the same writes at the
  same rate.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  device: nvme
  device.writeBackBytes: 65536
  floor: false
  memory: {budgetMiB: 4, dataRatio: 8}
  flash: {capacityMiB: 128, eraseBlockKiB: 256, overProvisioningPercent: 7}
  workload: {spec: a, keyBytes: 16, update: whole-record, distribution: uniform, overwrites: 7}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0, updateproportion: 1}
  run: {arrival: uniform, rate: 10000, seconds: 12}
phases: [run]
