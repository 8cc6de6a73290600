# One node that serves this machine only. All settings: docs/reference/config.md.

node:
  # The name stays with the data. Choose it before the first start.
  id: node-1
  data: /var/lib/hadron

# Without this line, every program on this machine may do everything, and the node starts only on loopback. With it, the
# first start writes a token to /var/lib/hadron/admin-token. To secure a running cluster, see docs/guide/security.md.
# Off loopback, required also needs listen.tls.
#security: {mode: required}

# Clients.
listen:
  host: 127.0.0.1
  port: 7400
  # With host 0.0.0.0, name the host that clients connect to.
  #advertisedHost: broker-1.example.org
  # Files from "hadron certs create" or your own authority. The user hadron must be able to read them.
  #tls: {certificate: /etc/hadron/node.pem, key: /etc/hadron/node.key}

# HTTP: /health, /ready and /metrics. On loopback, or with security.mode: required, also the console and the API.
admin:
  host: 127.0.0.1
  port: 7480

storage:
  # always: a record is on disk before it is acknowledged.
  sync: always

# For a cluster, set these before the first start, and the secret in the file "environment".
# The first node leaves out the line "cluster". See docs/guide/cluster.md.
#peer: {host: 0.0.0.0, advertised: broker-2.example.org}
#controller: {host: 0.0.0.0, advertised: broker-2.example.org}
#cluster: {bootstrap: false, join: "broker-1.example.org:7400"}
