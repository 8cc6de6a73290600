kind: Stream
metadata: {name: departures}
spec: {partitions: 3}
---
kind: Stream
metadata: {name: verdicts}
---
kind: Stream
metadata: {name: rebookings}
---
kind: Pipeline
metadata: {name: delays}
spec:
  input: departures
  triggers: [flight.departed]
  ordering: key
  stages:
    - name: judge
      outputs: [{name: verdict, stream: verdicts}]
    - name: rebook
      dependencies: [judge.verdict]
      outputs: [{name: seats, stream: rebookings}]
    - name: announce
      dependencies: [judge.verdict]
      after: [rebook]
