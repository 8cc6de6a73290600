package io.hadron.bench.cost.work;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Causes work with Kafka's Java client. */
record KafkaWork(Scene scene, Door door) {
    Work open(Unit unit) throws IOException {
        return switch (unit) {
            case RECORD, BATCH -> sending(producer(config()), unit.records());
            case HANDLED -> handled();
            case TRANSACTION -> transaction();
            case STAGE, TRIGGER, ROUND, BULK, IDLE ->
                    throw new IllegalArgumentException("no such work: " + unit);
        };
    }

    private Work sending(KafkaProducer<byte[], byte[]> producer, int records) {
        byte[] value = Unit.value();
        return () -> {
            List<Future<RecordMetadata>> receipts = new ArrayList<>();
            for (int i = 0; i < records; i++) {
                receipts.add(producer.send(new ProducerRecord<>(scene.name(), value)));
            }
            producer.flush();
            for (Future<RecordMetadata> receipt : receipts) {
                receipt.get();
            }
        };
    }

    private Work handled() throws IOException {
        Map<String, Object> config = config();
        config.put("group.id", KafkaRequests.localKey(door, KafkaRequests.GROUP, scene.name()));
        config.put("enable.auto.commit", false);
        config.put("auto.offset.reset", "earliest");
        var consumer =
                scene.own(
                        new KafkaConsumer<>(
                                config, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
        consumer.subscribe(List.of(scene.name()));
        Work send = sending(producer(config()), 1);
        return () -> {
            send.next();
            if (consumer.poll(Work.PATIENCE).count() != 1) {
                throw new IllegalStateException("the consumer did not get exactly one record");
            }
            consumer.commitSync();
        };
    }

    private Work transaction() throws IOException {
        Map<String, Object> config = config();
        config.put(
                "transactional.id",
                KafkaRequests.localKey(door, KafkaRequests.TRANSACTION, scene.name()));
        KafkaProducer<byte[], byte[]> producer = producer(config);
        producer.initTransactions();
        Work send = sending(producer, 1);
        return () -> {
            producer.beginTransaction();
            send.next();
            producer.commitTransaction();
        };
    }

    /** Returns a producer whose batches end only with a flush. */
    private KafkaProducer<byte[], byte[]> producer(Map<String, Object> config) {
        config.put("linger.ms", 60_000);
        config.put("send.buffer.bytes", -1); // a small buffer would cut a batch at random
        config.put("batch.size", 2 * Unit.BATCH.payloadBytes());
        return scene.own(
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    private Map<String, Object> config() {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", Cluster.HOST + ":" + door.member().kafkaPort());
        config.put("metric.reporters", "");
        config.put("enable.metrics.push", false);
        if (door.tls() != null) {
            config.put("security.protocol", "SSL");
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", door.authority().toString());
        }
        return config;
    }
}
