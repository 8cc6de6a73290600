package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.RetentionTime;
import io.hadron.storage.memory.MemoryDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Retention by time on a node that is alone, and whose clock is wrong. */
class RetentionClockTest {
    private static StreamSpec keptForADay() {
        StreamSpec all = StreamSpec.standard();
        return new StreamSpec(
                all.type(),
                all.partitions(),
                all.replicas(),
                new Retention(Duration.ofDays(1), null),
                all.maxRecordSize());
    }

    private static StreamClock restarted(long stoppedMs, long nowMs) {
        RetentionTime time = new RetentionTime(stoppedMs, List.of(), 0);
        time.sees(nowMs, 0);
        return new StreamClock() {
            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(nowMs);
            }

            @Override
            public long keptFrom(long retentionMs) {
                return time.keptFrom(retentionMs);
            }
        };
    }

    @Test
    void aClockThatStartsDaysAheadDropsNothing() throws InterruptedException {
        long now = System.currentTimeMillis();
        long ahead = now + Duration.ofDays(3).toMillis();
        try (PartitionBench bench = new PartitionBench(new MemoryDisk(), new FakeDirectory(), 1)) {
            PartitionBench.Fate fate = bench.produce(3, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> fate.acks.get() == 1);
            bench.partition.configure(keptForADay());
            bench.clock.now = restarted(now, ahead);
            for (int i = 0; i < 5; i++) {
                bench.on(bench.partition::enforceRetention);
            }
            assertThat(bench.ask(() -> bench.partition.log().lowMark())).isZero();

            bench.clock.now = StreamClock.of(() -> Instant.ofEpochMilli(ahead));
            bench.on(bench.partition::enforceRetention);
            bench.until(() -> bench.partition.log().lowMark() == fate.offset + 3);
        }
    }
}
