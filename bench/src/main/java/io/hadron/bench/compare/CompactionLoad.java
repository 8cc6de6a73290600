package io.hadron.bench.compare;

import io.hadron.bench.load.BenchDocument;
import io.hadron.bench.load.BulkPublish;
import io.hadron.bench.load.Pace;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.ReceiptCallback;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;

/** A stream with keys, and a second stream whose latency shows the cost of compacting the first. */
final class CompactionLoad {
    private static final String STREAM = "compacted";
    private static final String PROBE = "probe";
    private static final int PROBE_RATE = 5_000;
    private static final Duration PATIENCE = Duration.ofHours(1);

    private final HadronClient client;
    private final AtomicReference<HadronException> failure = new AtomicReference<>();
    private final SplittableRandom random = new SplittableRandom(1);

    /**
     * The number of each key's last record, from 1. The value of a record begins with its number.
     */
    private final int[] newest;

    private int records;

    CompactionLoad(HadronClient client, int keys) {
        this.client = client;
        this.newest = new int[keys];
        declare(STREAM, "");
        declare(PROBE, "");
    }

    private void declare(String stream, String more) {
        List<String> losing = more.isEmpty() ? List.of() : List.of("Stream/default/" + stream);
        ChangeSet change = BenchDocument.of("Stream", stream, "partitions: 1" + more);
        client.admin().apply(change.withAllowDataLoss(losing));
    }

    /** Writes each key once, and then random keys. */
    void fill(int count, int valueBytes) {
        BulkPublish.send(client, STREAM, count - records, _ -> next(valueBytes));
    }

    private Event next(int valueBytes) {
        int key = records < newest.length ? records : random.nextInt(newest.length);
        newest[key] = ++records;
        byte[] value = ByteBuffer.wrap(value(valueBytes)).putInt(records).array();
        return Event.record(null, value).key(Integer.toString(key));
    }

    private byte[] value(int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return value;
    }

    private void requireNoFailure() {
        HadronException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
    }

    /** Turns compaction on, and waits until the whole log is clean. */
    void compact() {
        declare(STREAM, ", retention: {compact: true, compactAfter: 1s, tombstoneTime: 10s}");
        for (long start = System.nanoTime();
                System.nanoTime() - start < PATIENCE.toNanos();
                Pause.ms(500)) {
            var partition =
                    client.admin()
                            .describe(new ObjectRef("Stream", "default", STREAM))
                            .partitions()
                            .getFirst();
            if (partition.compaction() != null
                    && partition.compaction().compactedTo() >= partition.committedEnd()) {
                return;
            }
        }
        throw new IllegalStateException("the log is not clean after an hour");
    }

    /**
     * Publishes at a fixed rate during some work. Returns the 99th percentile of the acks in
     * milliseconds.
     */
    double p99While(Runnable work) {
        ConcurrentHistogram micros = new ConcurrentHistogram(3);
        try (Publisher publisher = client.publisher(PROBE)) {
            CompletableFuture<Void> running =
                    CompletableFuture.runAsync(work, Thread::startVirtualThread);
            Pace pace = Pace.of(PROBE_RATE, System.nanoTime());
            for (long i = 0; !running.isDone(); i++) {
                Event event = Event.record(null, value(1024));
                long due = pace.await(i);
                publisher.publish(
                        event,
                        ReceiptCallback.of(
                                PROBE,
                                _ -> micros.recordValue((System.nanoTime() - due) / 1_000),
                                failure::set));
            }
            running.join();
            publisher.flush();
        }
        requireNoFailure();
        return micros.getValueAtPercentile(99) / 1e3;
    }

    void deleteProbe() {
        client.admin().delete(List.of(new ObjectRef("Stream", "default", PROBE)), true);
    }

    /** Checks that the stream holds exactly the last record of each key. */
    void verify(Findings findings) {
        int left = Math.min(records, newest.length);
        try (Reader reader = client.reader(STREAM).from(StartAt.first()).open()) {
            for (; left > 0; left--) {
                Message message = reader.poll(Duration.ofMinutes(1));
                if (message == null) {
                    findings.problem(left + " keys are missing");
                    return;
                }
                int key =
                        Integer.parseInt(
                                new String(
                                        Objects.requireNonNull(message.key()),
                                        StandardCharsets.UTF_8));
                if (newest[key]
                        != ByteBuffer.wrap(Objects.requireNonNull(message.value())).getInt()) {
                    findings.problem("a replaced record is left at offset " + message.offset());
                    return;
                }
            }
        }
    }
}
