"""kafka-python in the roles that ClientTrial describes."""

import logging
import os
import select
import signal
import sys

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata

role, brokers, topic, copies = sys.argv[1:]
logging.basicConfig(level=logging.WARNING)


def connect(kind, *topics, **settings):
    """Leaves out the settings that this version lacks: 2.0 has no idempotence and no transactions."""
    known = {name: value for name, value in settings.items() if name in kind.DEFAULT_CONFIG}
    return kind(*topics, bootstrap_servers=brokers, api_version_auto_timeout_ms=30_000, **known)


def connect_producer(**settings):
    return connect(
        KafkaProducer,
        acks="all",
        retries=10_000,
        enable_idempotence=True,
        max_in_flight_requests_per_connection=1,
        **settings,
    )


def batches(group, topics, auto_commit):
    """Yields records by partition until the input ends."""
    consumer = connect(
        KafkaConsumer,
        *topics,
        group_id=group,
        auto_offset_reset="earliest",
        enable_auto_commit=auto_commit,
        isolation_level="read_committed",
        session_timeout_ms=45_000,
    )
    while not select.select([sys.stdin], [], [], 0)[0]:
        if batch := consumer.poll(1000):
            yield batch
    consumer.close()


def produce():
    producers, sent = {}, []
    for partition, codec, key, value in map(str.split, sys.stdin):
        if codec not in producers:
            producers[codec] = connect_producer(compression_type=None if codec == "none" else codec)
        headers = [("codec", codec.encode())]
        sent.append(producers[codec].send(topic, value.encode(), key.encode(), headers, int(partition)))
    for answer in sent:
        answer.get()


def consume():
    for batch in batches(topic, [topic, copies], True):
        for r in sum(batch.values(), []):
            headers = ",".join(f"{name}={value.decode()}" for name, value in r.headers)
            print("record", r.topic, r.partition, r.offset, r.key.decode(), r.value.decode(), headers)
        sys.stdout.flush()


def copy():
    # 2.3.0 drops a request when the connection to its coordinator is refused, and then waits for ever.
    signal.signal(signal.SIGALRM, lambda *_: os.execv(sys.executable, [sys.executable, *sys.argv]))
    producer = connect_producer(transactional_id=copies)
    producer.init_transactions()

    def transact(batch, end):
        signal.alarm(20)
        producer.begin_transaction()
        for r in sum(batch.values(), []):
            producer.send(copies, r.value, r.key, r.headers, r.partition)
        producer.flush()
        offsets = {place: OffsetAndMetadata(records[-1].offset + 1, "", -1) for place, records in batch.items()}
        producer.send_offsets_to_transaction(offsets, copies)
        end()
        signal.alarm(0)

    for number, batch in enumerate(batches(copies, [topic], False)):
        if number % 3 == 0:
            transact(batch, producer.abort_transaction)
        transact(batch, producer.commit_transaction)


{"produce": produce, "consume": consume, "copy": copy}[role]()
