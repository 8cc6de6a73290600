package io.hadron.worker.changes;

import io.hadron.client.HadronException;
import io.hadron.client.Reader;
import io.hadron.worker.context.Scope;
import io.hadron.worker.context.TieredInput;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether partitions that make no progress wait for the tier. A turn's reader is closed
 * before a node would tell it, so another one waits beside the turns. Thread-safe.
 */
final class StuckInput implements AutoCloseable {
    private static final Duration STUCK = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Scope scope;
    private final String input;
    private Map<Integer, Long> earlier = Map.of();
    private long earlierNanos = System.nanoTime() - STUCK.toNanos();
    private @Nullable Thread watcher;
    private boolean closed;

    StuckInput(Scope scope, String input) {
        this.scope = scope;
        this.input = input;
    }

    /** Takes the next offsets of the partitions that have unread records. */
    synchronized void note(Map<Integer, Long> behind) {
        if (closed || System.nanoTime() - earlierNanos < STUCK.toNanos()) {
            return;
        }
        Map<Integer, Long> stuck = new HashMap<>(behind);
        stuck.entrySet().retainAll(earlier.entrySet());
        earlier = behind;
        earlierNanos = System.nanoTime();
        if (!stuck.isEmpty() && (watcher == null || !watcher.isAlive())) {
            watcher = Thread.ofVirtual().name("worker-stuck-input").start(() -> watch(stuck));
        }
    }

    private void watch(Map<Integer, Long> stuck) {
        try (Reader reader =
                scope.client()
                        .reader(input)
                        .partitions(stuck.keySet().stream().mapToInt(Integer::intValue).toArray())
                        .offsets(stuck)
                        .bufferBytes(64 << 10)
                        .open()) {
            var _ = TieredInput.next(reader, PATIENCE, scope.activity());
        } catch (HadronException | IllegalStateException _) {
            // The connector stops, or its turns meet the same failure and report it.
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (watcher != null) {
            watcher.interrupt();
        }
    }
}
