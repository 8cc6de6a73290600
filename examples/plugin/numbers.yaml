kind: Stream
metadata: {name: numbers}
---
kind: Connector
metadata: {name: counter}
spec: {source: numbers, config: {last: 12000}, output: numbers}
