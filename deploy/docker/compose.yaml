# Three nodes on one machine. They need a secret, the same in every later command:
#   export HADRON_CLUSTER_SECRET=$(openssl rand -hex 32)
# Every program on this machine may do everything, unless you add secure.yaml. The first time:
#   HADRON_BOOTSTRAP=true docker compose -f deploy/docker/compose.yaml up
# and from then on without HADRON_BOOTSTRAP: a first node that has lost its volume must not begin a second cluster. To replace it,
# let it join the others: HADRON_JOIN=node-2:7401,node-3:7402 docker compose -f deploy/docker/compose.yaml up -d node-1
# It gets a new number; remove the old one with: hadron node remove 1
#
# The image is built without a container engine, and loaded from a file:
#   ./hadron package --image target/image.tar && docker load -i target/image.tar
#
# Clients on this machine connect to localhost:7400, 7401 and 7402. For other machines, add secure.yaml, set HADRON_ADVERTISED to a name
# of this machine, and remove 127.0.0.1 from the ports.
# Containers in the nodes' network connect to node-1:7410, node-2:7410 and node-3:7410. Add kafka.yaml for Kafka's clients.
#
# The console is at http://localhost:7480/ with HADRON_ADMIN_API=on, and at https://localhost:7480/ with secure.yaml.
#
# Compose names the volumes after this folder. In a folder of another name, the nodes start with new volumes.

x-node: &node
  image: ${HADRON_IMAGE:-hadron:latest}
  restart: on-failure
  stop_grace_period: 30s

x-settings: &settings
  HADRON_CLUSTER_SECRET: ${HADRON_CLUSTER_SECRET:?set it to 32 or more random characters; for a cluster that ran without it, see CHANGELOG.md}
  HADRON_CLUSTER_OTHER_SECRET:
  HADRON_SECURITY_MODE: ${HADRON_SECURITY_MODE:-open}
  HADRON_ADMIN_API:
  HADRON_ADMIN_URL:
  HADRON_LISTEN_ADVERTISED_HOST: ${HADRON_ADVERTISED:-localhost}

services:
  node-1:
    <<: *node
    hostname: node-1
    environment:
      <<: *settings
      HADRON_NODE_ID: node-1
      HADRON_LISTEN_PORT: 7400
      HADRON_LISTENERS: "[{name: inside, port: 7410, advertisedHost: node-1}]"
      HADRON_PEER_ADVERTISED: node-1
      HADRON_CONTROLLER_ADVERTISED: node-1
      HADRON_CLUSTER_BOOTSTRAP: ${HADRON_BOOTSTRAP:-false}
      HADRON_CLUSTER_JOIN: ${HADRON_JOIN:-}
    ports: ["127.0.0.1:7400:7400", "127.0.0.1:7480:7480"]
    volumes: ["node-1:/data"]

  node-2:
    <<: *node
    hostname: node-2
    environment:
      <<: *settings
      HADRON_NODE_ID: node-2
      HADRON_LISTEN_PORT: 7401
      HADRON_LISTENERS: "[{name: inside, port: 7410, advertisedHost: node-2}]"
      HADRON_PEER_ADVERTISED: node-2
      HADRON_CONTROLLER_ADVERTISED: node-2
      HADRON_CLUSTER_BOOTSTRAP: "false"
      HADRON_CLUSTER_JOIN: node-1:7400
    ports: ["127.0.0.1:7401:7401", "127.0.0.1:7481:7480"]
    volumes: ["node-2:/data"]

  node-3:
    <<: *node
    hostname: node-3
    environment:
      <<: *settings
      HADRON_NODE_ID: node-3
      HADRON_LISTEN_PORT: 7402
      HADRON_LISTENERS: "[{name: inside, port: 7410, advertisedHost: node-3}]"
      HADRON_PEER_ADVERTISED: node-3
      HADRON_CONTROLLER_ADVERTISED: node-3
      HADRON_CLUSTER_BOOTSTRAP: "false"
      HADRON_CLUSTER_JOIN: node-1:7400,node-2:7401
    ports: ["127.0.0.1:7402:7402", "127.0.0.1:7482:7480"]
    volumes: ["node-3:/data"]

volumes:
  node-1:
  node-2:
  node-3:
