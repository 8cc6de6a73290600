"""librdkafka, through confluent-kafka, in the roles that ClientTrial describes."""

import select
import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

protocol, role, brokers, topic, copies = sys.argv[1:]


def connect_consumer(group, topics, auto_commit):
    settings = {
        "bootstrap.servers": brokers,
        "group.id": group,
        "auto.offset.reset": "earliest",
        "enable.auto.commit": auto_commit,
        "auto.commit.interval.ms": 500,
        "check.crcs": True,
    }
    # Old versions do not know group.protocol.
    settings |= {"heartbeat.interval.ms": 500} if protocol == "classic" else {"group.protocol": protocol}
    consumer = Consumer(settings)
    consumer.subscribe(topics)
    return consumer


def batches(consumer):
    """Yields lists of records until the input ends."""
    while not select.select([sys.stdin], [], [], 0)[0]:
        # Not consume(): in librdkafka 2.0 it loses records in a rebalance, also with Kafka.
        records = []
        while (record := consumer.poll(0 if records else 0.2)) is not None:
            if record.error():
                raise KafkaException(record.error())
            records.append(record)
        if records:
            yield records
    consumer.close()


def check_delivery(error, _):
    if error:
        raise KafkaException(error)


def produce():
    producers = {}
    for partition, codec, key, value in map(str.split, sys.stdin):
        if codec not in producers:
            producers[codec] = Producer(
                {"bootstrap.servers": brokers, "enable.idempotence": True, "compression.type": codec}
            )
        producers[codec].produce(topic, value, key, int(partition), check_delivery, headers={"codec": codec})
        producers[codec].poll(0)
    for producer in producers.values():
        producer.flush()


def consume():
    for records in batches(connect_consumer(topic, [topic, copies], True)):
        for r in records:
            headers = ",".join(f"{name}={value.decode()}" for name, value in r.headers())
            print("record", r.topic(), r.partition(), r.offset(), r.key().decode(), r.value().decode(), headers)
        sys.stdout.flush()


def repeat(call, *arguments):
    while True:
        try:
            return call(*arguments)
        except KafkaException as failure:
            if not failure.args[0].retriable():
                raise


def copy():
    # The guide's remedy: librdkafka 2.14 looks for a new group coordinator only when a connection changes its state.
    producer = Producer({"bootstrap.servers": brokers, "transactional.id": copies, "connections.max.idle.ms": 5000})
    repeat(producer.init_transactions)
    consumer = connect_consumer(copies, [topic], False)

    def transact(records, end):
        producer.begin_transaction()
        for r in records:
            producer.produce(copies, r.value(), r.key(), r.partition(), headers=r.headers())
        offsets = {r.partition(): TopicPartition(topic, r.partition(), r.offset() + 1) for r in records}
        repeat(producer.send_offsets_to_transaction, list(offsets.values()), consumer.consumer_group_metadata())
        producer.flush()
        repeat(end)

    for number, records in enumerate(batches(consumer)):
        if number % 3 == 0:
            transact(records, producer.abort_transaction)
        transact(records, producer.commit_transaction)


{"produce": produce, "consume": consume, "copy": copy}[role]()
