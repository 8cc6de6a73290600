package io.hadron.bench.compare;

import io.hadron.bench.load.BenchDocument;
import io.hadron.bench.load.BulkPublish;
import io.hadron.bench.load.Pace;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ObjectRef;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** The records and the probes for the measurements of links and backups. */
final class CopyLoad {
    private static final int RATE = 5_000;

    private final HadronClient source;
    private final SplittableRandom random = new SplittableRandom(1);

    CopyLoad(HadronClient source) {
        this.source = source;
    }

    static void declare(HadronClient client, String kind, String name, String spec) {
        client.admin().apply(BenchDocument.of(kind, name, spec));
    }

    /** Returns the sum of the committed ends. */
    static long end(HadronClient client, String stream) {
        return client
                .admin()
                .describe(new ObjectRef("Stream", "default", stream))
                .partitions()
                .stream()
                .mapToLong(partition -> partition.committedEnd())
                .sum();
    }

    /** Creates a stream with random records of 1 KiB. */
    void fill(String stream, int partitions, int mib) {
        declare(source, "Stream", stream, "partitions: " + partitions);
        publish(stream, mib << 10, null);
    }

    private void publish(String stream, int records, @Nullable Pace pace) {
        BulkPublish.send(source, stream, records, i -> record(i, pace));
    }

    private Event record(int number, @Nullable Pace pace) {
        byte[] value = new byte[1024];
        random.nextBytes(value);
        ByteBuffer.wrap(value).putLong(pace == null ? 0 : pace.await(number));
        return Event.record(null, value).key(Integer.toString(number));
    }

    /** Returns the p99 from a record's due time to its reader on the mirror, in milliseconds. */
    double lagP99(HadronClient mirror, String stream, int seconds) {
        Histogram micros = new Histogram(3);
        int measured = RATE * seconds;
        try (Reader reader = mirror.reader(stream).from(StartAt.first()).open()) {
            var writing =
                    CompletableFuture.runAsync(
                            () -> publish(stream, 2 * measured, Pace.of(RATE, System.nanoTime())));
            for (int i = 0; i < 2 * measured; i++) {
                Message message =
                        Objects.requireNonNull(
                                reader.poll(Duration.ofMinutes(1)), "the mirror lacks records");
                // The first half is the warm-up.
                if (i >= measured) {
                    micros.recordValue(
                            (System.nanoTime()
                                            - ByteBuffer.wrap(
                                                            Objects.requireNonNull(message.value()))
                                                    .getLong())
                                    / 1_000);
                }
            }
            writing.join();
        }
        return micros.getValueAtPercentile(99) / 1e3;
    }

    /** Runs transactions during some work. Returns the longest one in milliseconds. */
    double longestTransaction(String stream, Runnable work) {
        var running = CompletableFuture.runAsync(work);
        long longest = 0;
        for (; !running.isDone(); Pause.ms(5)) {
            long start = System.nanoTime();
            try (Transaction transaction = source.begin()) {
                transaction.publish(stream, Event.record("a", "1"));
                transaction.publish(stream, Event.record("b", "2"));
                transaction.commit();
            }
            longest = Math.max(longest, System.nanoTime() - start);
        }
        running.join();
        return longest / 1e6;
    }
}
