{kind: Namespace, metadata: {name: shop}}
---
{kind: Stream, metadata: {namespace: shop, name: orders}}
---
{kind: Stream, metadata: {namespace: shop, name: stock}}
---
{kind: Stream, metadata: {namespace: shop, name: payments}}
---
kind: Pipeline
metadata: {namespace: shop, name: fulfil}
spec:
  input: orders
  triggers: [order.created]
  stages: [{name: reserve, outputs: [{name: reserved, stream: stock}]}]
---
kind: Pipeline
metadata: {namespace: shop, name: review}
spec:
  input: orders
  triggers: [order.held]
  stages: [{name: approval, await: {types: [order.approved], timeout: 2d}}]
