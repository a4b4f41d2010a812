name: index-load
group: Tune a design
listed: false
question: How much faster does Bitcask open from hint files than from its data files?
description: >
  A store of five million records of 1,000 B is reopened with a cold page cache, once from hint files and once by
  scanning all records (useHints). Source: Bitcask (Basho, 2010). A hint takes 30 B plus the key.
answer: {metrics: [open-time]}
designs: [bitcask]
settings:
  target: engine
  floor: false
  cache: cold
  workload.spec: c
  workload.records: 5000000
  workload.keyBytes: 16
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  engine.bitcask.segmentBytes: 64m
  again: {inFlight: 1, seconds: 5, operations: 20000, reopen: true}
phases: [{name: again, arrival: closed}]
points:
  hints: {}
  data: {settings: {engine.bitcask.useHints: "false"}}
labels:
  hints: hint files
  data: data files
figures: [open-time, open-bytes]
goals:
  - name: opening from hints
    point: hints
    designs: [bitcask]
    againstPoint: data
    figure: open-time
    phase: again
    atMost: 0.2
  - {name: bytes read from hints, point: hints, againstPoint: data, metric: open-bytes, atMost: 0.05}
