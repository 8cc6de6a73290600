kind: Namespace
metadata: {name: shop}
---
kind: Stream
metadata: {namespace: shop, name: orders}
spec: {partitions: 3, retention: {time: 1d, size: 16MiB}}
---
kind: Stream
metadata: {namespace: shop, name: stock}
spec: {retention: {time: 1d, size: 16MiB}}
---
kind: Stream
metadata: {namespace: shop, name: payments}
spec: {retention: {time: 1d, size: 16MiB}}
---
kind: Stream
metadata: {namespace: shop, name: shipments}
spec: {retention: {time: 1d, size: 16MiB}}
---
kind: Group
metadata: {namespace: shop, name: analytics}
spec: {stream: orders}
---
kind: Group
metadata: {namespace: shop, name: invoicing}
spec: {stream: payments}
---
kind: Group
metadata: {namespace: shop, name: tracking}
spec: {stream: shipments, ordering: key}
---
kind: Pipeline
metadata: {namespace: shop, name: fulfil}
spec:
  input: orders
  triggers: [order.created]
  history: 1000
  stages:
    - name: validate
      outputs: [{name: large, optional: true}, {name: items, many: true}]
    - name: approval
      dependencies: [validate.large]
      await: {types: [order.approved], timeout: 20s}
    - name: reserve
      each: validate.items
      outputs: [{name: reserved, stream: stock}]
    - name: charge
      after: [validate]
      timeout: 30s
      retry: {maxAttempts: 3, backoff: {from: 200ms, to: 2s}}
      outputs: [{name: paid, stream: payments}]
    - name: ship
      after: [approval]
      dependencies: [reserve.reserved, charge.paid]
      outputs: [{name: label, stream: shipments}]
    - name: refund
      onFailure: [approval, ship]
      dependencies: [charge.paid]
