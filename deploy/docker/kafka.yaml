# Adds Kafka's protocol to compose.yaml. Clients on this machine connect to localhost:9092, 9093 and 9094, and containers in
# the nodes' network to node-1:9102, node-2:9102 and node-3:9102.
#
# HADRON_LISTENERS replaces the whole list, so it repeats the listener of compose.yaml.

services:
  node-1:
    environment:
      HADRON_KAFKA_ENABLED: "true"
      HADRON_KAFKA_PORT: 9092
      HADRON_LISTENERS: |
        - {name: inside, port: 7410, advertisedHost: node-1}
        - {name: inside-kafka, protocol: kafka, port: 9102, advertisedHost: node-1}
    ports: ["127.0.0.1:9092:9092"]

  node-2:
    environment:
      HADRON_KAFKA_ENABLED: "true"
      HADRON_KAFKA_PORT: 9093
      HADRON_LISTENERS: |
        - {name: inside, port: 7410, advertisedHost: node-2}
        - {name: inside-kafka, protocol: kafka, port: 9102, advertisedHost: node-2}
    ports: ["127.0.0.1:9093:9093"]

  node-3:
    environment:
      HADRON_KAFKA_ENABLED: "true"
      HADRON_KAFKA_PORT: 9094
      HADRON_LISTENERS: |
        - {name: inside, port: 7410, advertisedHost: node-3}
        - {name: inside-kafka, protocol: kafka, port: 9102, advertisedHost: node-3}
    ports: ["127.0.0.1:9094:9094"]
