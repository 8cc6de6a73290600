kind: Pipeline
metadata: {namespace: shop, name: fulfil}
spec:
  input: orders
  triggers: [order.created]
  stages:
    - {name: fraud, outputs: [{name: suspect, optional: true}]}
    - name: approval
      dependencies: [fraud.suspect]                  # skipped without that output
      await: {types: [order.approved], timeout: 2d}  # an event with the order's key
    - name: charge
      after: [approval]                              # done or skipped
      outputs: [{name: paid, stream: payments}, {name: items, many: true}]
    - {name: pick, each: charge.items, outputs: [{name: picked, stream: stock}]}
    - name: ship
      dependencies: [pick.picked]
      outputs: [{name: label, stream: shipments}]
    - name: refund
      onFailure: [pick, ship]
      dependencies: [charge.paid]
      outputs: [{name: refunded, stream: refunds}]
---
kind: Namespace
metadata: {name: shop}
---
kind: Stream
metadata: {namespace: shop, name: orders}
spec: {partitions: 3}
---
kind: Stream
metadata: {namespace: shop, name: payments}
---
kind: Stream
metadata: {namespace: shop, name: stock}
---
kind: Stream
metadata: {namespace: shop, name: shipments}
---
kind: Stream
metadata: {namespace: shop, name: refunds}
