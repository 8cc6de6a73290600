kind: Namespace
metadata: {name: shop}
---
kind: Stream
metadata: {namespace: shop, name: orders}
spec: {partitions: 3}
---
kind: Stream
metadata: {namespace: shop, name: stock}
---
kind: Stream
metadata: {namespace: shop, name: payments}
---
kind: Stream
metadata: {namespace: shop, name: shipments}
---
kind: Pipeline
metadata: {namespace: shop, name: fulfil}
spec:
  input: orders
  triggers: [order.created]
  maxParallel: 100
  stages:
    - name: reserve
      outputs: [{name: reserved, stream: stock}]
    - name: charge
      after: [reserve]
      timeout: 30s
      retry: {maxAttempts: 5, backoff: {from: 50ms, to: 200ms}}
      outputs: [{name: paid, stream: payments}]
    - name: ship
      dependencies: [reserve.reserved, charge.paid]
      outputs: [{name: label, stream: shipments}]
