package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.journal.LogMachine;
import io.hadron.control.journal.StoredMachine;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.SteppedShard;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplayProgressTest extends OnePartition {
    @Test
    void eachReplayedBatchShowsThatTheShardDoesNotHang() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            bench.subscribe(GROUP, CHANNEL, 1);
            ReplicaLog log = bench.consumers.log();
            bench.until(() -> log.endOffset() > 1 && log.committedEnd() == log.endOffset());
            var shard = new SteppedShard(bench.store);
            BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
            var reader = new LogReader(bench.store, buffers, bench.shard, TrafficObserver.NONE);
            var journal = new ConsumerJournal(log, shard, reader, (_, e) -> bench.defects.add(e));
            bench.on(() -> journal.open(List.of(machine())));

            bench.until(journal::lead); // a newer record may not be on disk yet

            assertThat(shard.progress()).isGreaterThan(1);
        }
    }

    private static LogMachine machine() {
        StoredMachine stored = new StoredGroups();
        return (LogMachine)
                Proxy.newProxyInstance(
                        LogMachine.class.getClassLoader(),
                        new Class<?>[] {LogMachine.class},
                        (_, method, _) -> method.getName().equals("stored") ? stored : null);
    }
}
