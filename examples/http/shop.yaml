kind: Stream
metadata: {name: orders}
spec: {partitions: 3}
---
kind: Stream
metadata: {name: payments}
---
kind: Group
metadata: {name: billing}
spec: {stream: orders}
---
kind: Pipeline
metadata: {name: fulfil}
spec:
  input: orders
  stages:
    - name: charge
      outputs: [{name: paid, stream: payments}]
