package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RateLimiter;

class CancelledCompactionTest {
    @Test
    @Timeout(120)
    void aStopEndsACompactionThatHasBegun(@TempDir Path dir) throws Exception {
        Fixture fixture = new Fixture(dir);
        try (RocksStore store = fixture.create()) {
            Engine engine = store.engine();
            // Overlapping tables, with more data than the engine buffers before its first write.
            for (int table = 0; table < 3; table++) {
                for (int key = table; key < 3_000; key += 3) {
                    engine.db()
                            .put(
                                    engine.log(),
                                    ByteBuffer.allocate(Keys.LOG_KEY_BYTES)
                                            .putLong(1)
                                            .putLong(key)
                                            .array(),
                                    new byte[1_000]);
                }
                engine.flushMemtables();
            }
            RateLimiter disk = engine.pace().limiter();
            disk.setBytesPerSecond(10_000);
            long writes = disk.getTotalRequests();
            Reclaimer reclaimer =
                    new Reclaimer(engine, new LogTable(), new Faults(fixture.faults::add));
            FutureTask<Void> compaction =
                    new FutureTask<>(() -> {
                        reclaimer.compactLog();
                        return null;
                    });
            Thread.ofPlatform().start(compaction);
            while (disk.getTotalRequests() == writes && !compaction.isDone()) {
                Thread.onSpinWait();
            }
            reclaimer.cancel();
            engine.pace().lift();
            try {
                assertThatThrownBy(compaction::get).hasMessageContaining("Incomplete");
            } finally {
                reclaimer.stop();
            }
        }
    }
}
