package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.ProgressPace;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.SteppedShard;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.model.NamespaceName;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class UnwrittenEntriesTimerTest extends OnePartition {
    @Test
    void theTimerFlushesAlsoAfterTheEntriesWereAppended() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            // The bench provides the log. The timer runs on a shard whose clock the test moves.
            var timers = new SteppedShard(bench.store);
            var flushes = new AtomicInteger();
            var entries =
                    new UnwrittenEntries(
                            bench.ask(() -> journal(bench)),
                            new StoredGroups(),
                            timers,
                            bench.clock,
                            new ProgressPace(),
                            flushes::incrementAndGet);
            entries.add(List.of(new ConsumerEntry.GroupRemoved(GROUP)));
            entries.holdAtMost(50);
            assertThat(bench.ask(entries::write)).as("the entry is held back").isFalse();
            bench.on(entries::appendAll);
            assertThat(flushes).hasValue(0);

            bench.on(() -> timers.pass(1_000));

            assertThat(flushes).hasValue(1);
        }
    }

    private static ConsumerJournal journal(PartitionBench bench) {
        BufferPool buffers = bytes -> new CountedPayload(ByteBuffer.allocate(bytes));
        var reader = new LogReader(bench.store, buffers, bench.shard, TrafficObserver.NONE);
        return new ConsumerJournal(
                bench.consumers.log(),
                bench.shard,
                reader,
                NamespaceName.DEFAULT,
                (_, why) -> bench.defects.add(why));
    }
}
