package io.hadron.testkit;

import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.StreamClock;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The virtual clock of a local broker, and the real one for the tasks of workers. Thread-safe. */
final class LocalClock implements StreamClock {
    private final VirtualShard shard;
    private final StreamClock real = new RealClock();

    LocalClock(VirtualShard shard) {
        this.shard = shard;
    }

    @Override
    public Instant instant() {
        return shard.now();
    }

    @Override
    public long keptFrom(long retentionMs) {
        return millis() - retentionMs;
    }

    @Override
    public StreamClock real() {
        return real;
    }

    /** The shard has only virtual timers, so this clock brings its own. */
    private static final class RealClock implements StreamClock {
        private final Instant start = Instant.now();
        private final long startNanos = System.nanoTime();
        private final Map<MachineDeadline, Future<?>> timers = new ConcurrentHashMap<>();

        @Override
        public Instant instant() {
            return start.plusNanos(System.nanoTime() - startNanos);
        }

        @Override
        public long keptFrom(long retentionMs) {
            return millis() - retentionMs;
        }

        @Override
        public boolean restartsDeadlines() {
            return true;
        }

        @Override
        public void deadlineMoved(MachineDeadline deadline, long dueMs) {
            Future<?> earlier = timers.remove(deadline);
            if (earlier != null) {
                earlier.cancel(false);
            }
            long now = millis();
            if (dueMs != Long.MAX_VALUE && dueMs > now) {
                var later = CompletableFuture.delayedExecutor(dueMs - now, TimeUnit.MILLISECONDS);
                var _ = timers.put(deadline, CompletableFuture.runAsync(deadline::restart, later));
            }
        }
    }
}
