name: replay
group: Start here
question: What does each design cost under my own traffic?
description: >
  Replays workload.trace once, at its recorded times or, if it has none, in a closed loop.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  floor: false
phases:
  - {name: run, arrival: recorded}
