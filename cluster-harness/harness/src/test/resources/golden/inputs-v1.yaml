version: '1'
build: 7882230a2166ca28d824ccd773e36bae6ac7d3d241da4dafc1a8cce9adcab2a0
experiment:
  name: small
  designs:
  - leveled
  settings:
    jvm.compiler: c1
    jvm.gc: serial
    jvm.heapMiB: '128'
    max.operations: '300'
    workload.overwrites: '0'
    workload.spec: mine.properties
  phases:
  - name: max
    seconds: '1'
  - name: run
    commonShare: '0.1'
    seconds: '1'
  - name: own
    rateShare: '0.2'
    seconds: '1'
set:
  data.dir: '-'
  floor: 'false'
workloads:
  mine.properties:
    notice: ''
    properties:
      db.passwd: REDACTED
      fieldcount: '1'
      readproportion: '0.7'
      recordcount: '200'
      updateproportion: '0.3'
traces: []
rates:
  own.rate_leveled_r1: '61.0'
  rate.base: '250'
