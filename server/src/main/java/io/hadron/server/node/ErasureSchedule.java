package io.hadron.server.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hadron.control.node.Partitions;
import io.hadron.core.cluster.MetadataView;
import io.hadron.storage.DurableFile;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erases deleted records from the store's files twice a day, so that a run that takes hours still
 * ends within a day of the deletion. A file holds the next time, since restarts must not put it
 * off.
 */
final class ErasureSchedule implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ErasureSchedule.class);
    private static final long INTERVAL_MS = Duration.ofHours(12).toMillis();
    private static final long CHECK_SECONDS = 10;

    /** A run that meets a damaged table ends the node, and must not do so at every start. */
    private static final long RETRY_MS = Duration.ofHours(1).toMillis();

    /** A snapshot that takes longer leaves its values to the next run. */
    private static final Duration SNAPSHOT_WAIT = Duration.ofSeconds(3);

    interface Erasure {
        void run() throws IOException, InterruptedException;
    }

    private final Path file;
    private final Erasure erasure;
    private final InstantSource clock;
    private final Executor thread;
    private volatile long dueMs;
    private volatile boolean running;

    ErasureSchedule(Path data, Erasure erasure, InstantSource clock, Executor thread) {
        this.file = data.resolve("next-erasure");
        this.erasure = erasure;
        this.clock = clock;
        this.thread = thread;
        try {
            dueMs = Long.parseLong(Files.readString(file, US_ASCII).strip());
        } catch (IOException | NumberFormatException _) {
            plan(clock.millis() + INTERVAL_MS);
        }
    }

    /** Closing the store ends a run. */
    static void start(
            Path data,
            RocksStore store,
            Partitions partitions,
            Supplier<MetadataView> metadata,
            ScheduledExecutorService timer) {
        Erasure erasure =
                () -> {
                    partitions.dropUnusedValues(); // an idle log takes no snapshot by itself
                    Thread.sleep(SNAPSHOT_WAIT);
                    store.eraseDeleted(new ErasureScope(metadata.get(), store)::of);
                };
        Executor thread = run -> Thread.ofPlatform().name("hadron-erase").daemon().start(run);
        var _ =
                timer.scheduleWithFixedDelay(
                        new ErasureSchedule(data, erasure, InstantSource.system(), thread),
                        CHECK_SECONDS,
                        CHECK_SECONDS,
                        TimeUnit.SECONDS);
    }

    /** A time beyond the next interval comes from a wrong clock. */
    @Override
    public void run() {
        long nowMs = clock.millis();
        if (!running && (nowMs >= dueMs || dueMs - nowMs > 2 * INTERVAL_MS)) {
            running = true;
            thread.execute(() -> erase(nowMs));
        }
    }

    private void erase(long startMs) {
        try {
            plan(startMs + RETRY_MS);
            erasure.run();
            plan(startMs + INTERVAL_MS);
            LOG.info("erased deleted records in {} s", (clock.millis() - startMs) / 1000);
        } catch (IOException e) {
            LOG.warn("deleted records stay on the disk for another hour: {}", e.toString());
        } catch (StoreClosedException _) {
            // The next process goes on.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            running = false;
        }
    }

    private void plan(long timeMs) {
        dueMs = timeMs;
        try {
            DurableFile.replace(file, (timeMs + "\n").getBytes(US_ASCII));
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }
}
