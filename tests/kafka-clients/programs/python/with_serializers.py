"""with_serializers.py BROKERS REGISTRY TOPIC NAME: writes a record in each format, with Confluent's serializers."""

import json
import sys
from datetime import date
from decimal import Decimal

from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, text_format, timestamp_pb2

brokers, url, topic, name = sys.argv[1:]
registry = SchemaRegistryClient({"url": url, "timeout": 120})


def context(kind):
    return SerializationContext(f"{name}-{kind}", MessageField.VALUE)


def avro():
    place = {"type": "record", "name": "Place", "namespace": "shop", "fields": [{"name": "city", "type": "string"}]}
    registry.register_schema("place", Schema(json.dumps(place), "AVRO"))
    fields = [
        {"name": "to", "type": "shop.Place"},
        {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
        {"name": "day", "type": ["null", {"type": "int", "logicalType": "date"}]},
    ]
    order = json.dumps({"type": "record", "name": name, "fields": fields})
    serialize = AvroSerializer(registry, Schema(order, "AVRO", [SchemaReference("shop.Place", "place", 1)]))
    return serialize({"to": {"city": "Tromsø"}, "price": Decimal("12.50"), "day": date(2024, 2, 29)}, context("avro"))


def protobuf():
    place = """name: "place.proto" package: "shop" syntax: "proto3"
        message_type { name: "Place" field { name: "city" number: 1 type: TYPE_STRING label: LABEL_OPTIONAL } }"""
    order = """name: "order.proto" package: "NAME" syntax: "proto3"
        dependency: ["place.proto", "google/protobuf/timestamp.proto"]
        message_type { name: "Unused" }
        message_type { name: "Order" nested_type { name: "Sent"
            field { name: "to" number: 1 type: TYPE_MESSAGE type_name: ".shop.Place" label: LABEL_OPTIONAL }
            field { name: "at" number: 2 type: TYPE_MESSAGE type_name: ".google.protobuf.Timestamp"
                    label: LABEL_OPTIONAL } } }"""
    pool = descriptor_pool.Default()
    for text in (place, order.replace("NAME", name)):
        pool.Add(text_format.Parse(text, descriptor_pb2.FileDescriptorProto()))
    sent = message_factory.GetMessageClass(pool.FindMessageTypeByName(f"{name}.Order.Sent"))
    message = sent(to={"city": "Tromsø"}, at=timestamp_pb2.Timestamp(seconds=60))
    return ProtobufSerializer(sent, registry)(message, context("protobuf"))


def json_schema():
    schema = {"title": name, "type": "object", "properties": {"city": {"type": "string"}}}
    return JSONSerializer(json.dumps(schema), registry)({"city": "Tromsø"}, context("json"))


producer = Producer({"bootstrap.servers": brokers, "enable.idempotence": True})
key = AvroSerializer(registry, '"string"')(name, context("key"))
for value in (avro(), protobuf(), json_schema()):
    producer.produce(topic, value, key, partition=0)
sys.exit(producer.flush(120))
