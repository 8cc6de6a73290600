"""Signs in with SCRAM through kafka-python, and sends each input line."""

import sys

from kafka import KafkaProducer

broker, topic, mechanism, username, password = sys.argv[1:]
producer = KafkaProducer(
    bootstrap_servers=broker,
    security_protocol="SASL_PLAINTEXT",
    sasl_mechanism=mechanism,
    sasl_plain_username=username,
    sasl_plain_password=password,
    api_version_auto_timeout_ms=60_000,
    retries=100,
)
for line in sys.stdin:
    producer.send(topic, line.strip().encode()).get()
producer.close()
