# Flights, keyed by the airport of departure: flights of one airport keep their order.
kind: Stream
metadata: {name: flights, labels: {example: flights}}
spec: {partitions: 6, retention: {time: 7d, size: 1GiB}}
