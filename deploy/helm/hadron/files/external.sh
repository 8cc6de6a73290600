# shellcheck shell=bash
# All pods share one template, so each finds its address from its number.
n=${HADRON_NODE_ID##*-}
offset=0
if [ "$EXTERNAL_TYPE" = NodePort ]; then offset=$n; fi
common="advertisedHost: '${EXTERNAL_HOST//\{n\}/$n}'"
if [ -n "${EXTERNAL_TLS:-}" ]; then
  common+=", tls: {certificate: $EXTERNAL_TLS/tls.crt, key: $EXTERNAL_TLS/tls.key"
  common+=", authorities: '${HADRON_LISTEN_TLS_AUTHORITIES:-}', clients: ${HADRON_LISTEN_TLS_CLIENTS:-none}}"
fi
listeners="{name: external, port: 7410, advertisedPort: $((EXTERNAL_PORT + offset)), $common}"
if [ -n "${EXTERNAL_KAFKA_PORT:-}" ]; then
  listeners+=", {name: external-kafka, protocol: kafka, port: 9094, advertisedPort: $((EXTERNAL_KAFKA_PORT + offset)), $common}"
fi
export HADRON_LISTENERS="[$listeners]"
