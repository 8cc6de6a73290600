package io.hadron.bench.kafka;

import io.hadron.bench.load.LoadSpec;
import io.hadron.bench.load.Transactor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * A client of Kafka's transactions: one transactional producer, with the consumer's offsets in the
 * transaction.
 */
final class KafkaTransactor implements Transactor {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final LoadSpec spec;
    private final TopicPartition input;
    private final TopicPartition output;
    private final Consumer<String> createInput;
    private @Nullable KafkaProducer<byte[], byte[]> producer;
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private Iterator<ConsumerRecord<byte[], byte[]>> polled = Collections.emptyIterator();

    KafkaTransactor(LoadSpec spec, String topic, int index, Consumer<String> createInput) {
        this.spec = spec;
        this.input = new TopicPartition(topic + "-in", index);
        this.output = new TopicPartition(topic, index % spec.target().partitions());
        this.createInput = createInput;
    }

    private KafkaProducer<byte[], byte[]> connect(boolean transactional) {
        Map<String, Object> config =
                new HashMap<>(
                        Map.of(
                                "bootstrap.servers",
                                spec.target().url(),
                                "acks",
                                "all",
                                "batch.size",
                                spec.batching().batchBytes(),
                                "buffer.memory",
                                4L << 20));
        if (transactional) {
            config.put("transactional.id", input.toString());
            // A transaction is refused until the last one is cleaned up. The default pause of 100
            // ms would be the limit.
            config.put("retry.backoff.ms", 2);
        }
        var opened =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        if (transactional) {
            opened.initTransactions();
        }
        return opened;
    }

    private KafkaProducer<byte[], byte[]> producer(boolean transactional) {
        if (producer == null) {
            producer = connect(transactional);
        }
        return producer;
    }

    @Override
    public void prepareMoves(long messages, Supplier<byte[]> values) {
        createInput.accept(input.topic());
        try (var filler = connect(false)) {
            var _ = send(filler, input, messages, values);
        }
        consumer =
                new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                spec.target().url(),
                                "group.id",
                                input.topic(),
                                "enable.auto.commit",
                                false,
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest"),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer());
        consumer.assign(List.of(input));
    }

    @Override
    public void move() {
        var source = Objects.requireNonNull(consumer);
        if (!polled.hasNext()) {
            polled = source.poll(PATIENCE).iterator();
        }
        ConsumerRecord<byte[], byte[]> message = polled.next();
        var to = producer(true);
        to.beginTransaction();
        var _ = send(to, output, 1, message::value);
        to.sendOffsetsToTransaction(
                Map.of(input, new OffsetAndMetadata(message.offset() + 1)), source.groupMetadata());
        to.commitTransaction();
    }

    @Override
    public void commit(int records, Supplier<byte[]> values) {
        var to = producer(true);
        to.beginTransaction();
        var _ = send(to, output, records, values);
        to.commitTransaction();
    }

    @Override
    public void publish(int records, Supplier<byte[]> values) {
        var to = producer(false);
        List<Future<?>> acks = send(to, output, records, values);
        to.flush();
        acks.forEach(Future::resultNow);
    }

    private static List<Future<?>> send(
            KafkaProducer<byte[], byte[]> through,
            TopicPartition to,
            long records,
            Supplier<byte[]> values) {
        List<Future<?>> acks = new ArrayList<>();
        for (long i = 0; i < records; i++) {
            acks.add(
                    through.send(
                            new ProducerRecord<>(to.topic(), to.partition(), null, values.get())));
        }
        return acks;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
        if (producer != null) {
            producer.close();
        }
    }
}
