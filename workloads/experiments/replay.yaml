name: replay
group: Start here
question: What does each design cost under my own traffic?
description: >
  Replays workload.trace once, at its recorded times or, if it has none, in a closed loop. Every design has the
  same memory: a fifth of the trace's live data, or what its keys need.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  floor: false
  memory.autoRatio: 5
phases:
  - {name: run, arrival: recorded}
