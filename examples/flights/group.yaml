# Keeps a table of delays per airport.
kind: Group
metadata: {name: delays, labels: {example: flights}}
spec:
  stream: flights
  maxInFlight: 256
