package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StartAt;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Publishes records of 1 KiB to the partitions of a stream in turn, and checks that readers get
 * each once and in order.
 */
final class NumberedRecords {
    static final int BYTES = 1 << 10;
    private static final byte[] NOISE = new byte[1 << 20];

    static {
        new Random(1).nextBytes(NOISE);
    }

    private final HadronClient client;
    private final String stream;
    private final int partitions;
    private final AtomicLong published = new AtomicLong();

    NumberedRecords(HadronClient client, String stream, int partitions) {
        this.client = client;
        this.stream = stream;
        this.partitions = partitions;
    }

    private static byte[] valueOf(long number) {
        int from = (int) (number * 1_031 % (NOISE.length - BYTES));
        return ByteBuffer.allocate(BYTES)
                .putLong(number)
                .put(NOISE, from, BYTES - Long.BYTES)
                .array();
    }

    long published() {
        return published.get();
    }

    void publish(long count) {
        var failure = new AtomicReference<HadronException>();
        var receipts =
                new ReceiptCallback() {
                    @Override
                    public void published(int partition, long offset, boolean duplicate) {}

                    @Override
                    public void failed(HadronException error) {
                        failure.compareAndSet(null, error);
                    }
                };
        try (Publisher publisher =
                client.publisher(
                        stream, PublisherOptions.defaults().withDeliveryTimeout(PATIENCE))) {
            for (long i = 0; i < count && failure.get() == null; i++) {
                long number = published.getAndIncrement();
                publisher.publish(
                        Event.record(null, valueOf(number)).partition((int) (number % partitions)),
                        receipts);
            }
            publisher.flush();
        }
        assertThat(failure).hasNullValue();
    }

    /** Outlasts an outage of two minutes. */
    static Message next(Reader reader) {
        return Objects.requireNonNull(reader.poll(PATIENCE.plusMinutes(2)), "no record has come");
    }

    /** Reads the first records of some partitions, or of all if none is named. */
    void read(long count, int... only) {
        long[] seen = new long[partitions];
        ReaderBuilder builder = client.reader(stream).from(StartAt.first());
        try (Reader reader = (only.length == 0 ? builder : builder.partitions(only)).open()) {
            for (long i = 0; i < count; i++) {
                Message message = next(reader);
                check(seen, message.partition(), message.value());
            }
        }
    }

    /** Reads the first records of all partitions. A reset of the position is an error. */
    void readWithKafka(long count, String bootstrap) {
        long[] seen = new long[partitions];
        Map<String, Object> config =
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "auto.offset.reset",
                        "none",
                        "receive.buffer.bytes",
                        -1);
        try (var consumer =
                new KafkaConsumer<>(
                        config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(
                    IntStream.range(0, partitions)
                            .mapToObj(index -> new TopicPartition(stream, index))
                            .toList());
            consumer.seekToBeginning(List.of());
            long lastNanos = System.nanoTime();
            while (Arrays.stream(seen).sum() < count) {
                var records = consumer.poll(Duration.ofSeconds(1));
                records.forEach(record -> check(seen, record.partition(), record.value()));
                lastNanos = records.isEmpty() ? lastNanos : System.nanoTime();
                assertThat(Duration.ofNanos(System.nanoTime() - lastNanos))
                        .as("time without a record")
                        .isLessThan(PATIENCE);
            }
        }
    }

    private void check(long[] seen, int partition, byte[] value) {
        long number = seen[partition]++ * partitions + partition;
        if (!Arrays.equals(value, valueOf(number))) {
            throw new AssertionError(
                    "expected record " + number + ", but got " + ByteBuffer.wrap(value).getLong());
        }
    }
}
