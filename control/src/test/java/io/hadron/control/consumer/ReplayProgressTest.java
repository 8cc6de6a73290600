package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.journal.LogMachine;
import io.hadron.control.journal.StoredMachine;
import io.hadron.control.log.LogReader;
import io.hadron.control.log.LogSizes;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.SteppedShard;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.replication.PushWindow;
import java.lang.reflect.InvocationHandler;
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
            ConsumerJournal journal = open(bench, shard, new StoredGroups());

            bench.until(() -> journal.lead(false)); // a newer record may not be on disk yet

            assertThat(shard.progress()).isGreaterThan(1);
        }
    }

    @Test
    void aSlowReplayLetsTheTurnEndAndGoesOnByItself() throws InterruptedException {
        groups.groups.put(GROUP, settings(false));
        var oneBatchPerRead = new LogSizes(PushWindow.DEFAULT, 1, 1 << 20, 1 << 20, 1 << 30);
        try (PartitionBench bench = new PartitionBench(groups, oneBatchPerRead)) {
            settleFirst(bench, holdFive(bench));
            ReplicaLog log = bench.consumers.log();
            bench.until(() -> log.endOffset() > 2 && log.committedEnd() == log.endOffset());
            var shard = new SteppedShard(bench.store);
            var stored = new StoredGroups();
            ConsumerJournal journal = open(bench, shard, stored);
            shard.slowDown(10);
            long[] atTurnEnd = {-1};

            bench.on(() -> {
                journal.committed(log.committedEnd());
                shard.atTurnEnd(() -> atTurnEnd[0] = stored.weightSinceSnapshot());
                shard.pass(0);
            });

            assertThat(atTurnEnd[0]).isNotNegative().isLessThan(stored.weightSinceSnapshot());
            assertThat(journal.slices().wasCut()).isFalse();
        }
    }

    @Test
    void eachChunkOfASnapshotShowsThatTheShardDoesNotHang() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            var shard = new SteppedShard(bench.store);
            ConsumerJournal journal = open(bench, shard, withDueSnapshot(3));

            long steps =
                    bench.ask(() -> {
                        long before = bench.shard.progress();
                        journal.takeSnapshotIfDue();
                        return bench.shard.progress() - before;
                    });

            assertThat(steps).isEqualTo(3);
        }
    }

    private static ConsumerJournal open(
            PartitionBench bench, SteppedShard shard, StoredMachine stored) {
        BufferPool buffers = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));
        var reader = new LogReader(bench.store, buffers, bench.shard, TrafficObserver.NONE);
        var journal =
                new ConsumerJournal(
                        bench.consumers.log(),
                        shard,
                        reader,
                        NamespaceName.DEFAULT,
                        (_, e) -> bench.defects.add(e));
        bench.on(() -> journal.open(List.of(machine(stored))));
        return journal;
    }

    private static StoredMachine withDueSnapshot(int chunks) {
        StoredMachine empty = new StoredGroups();
        InvocationHandler calls =
                (_, method, arguments) ->
                        switch (method.getName()) {
                            case "weightSinceSnapshot" -> Long.MAX_VALUE;
                            case "neededFrom" -> 0L;
                            case "snapshot" -> {
                                for (int i = 0; i < chunks; i++) {
                                    ((Runnable) arguments[0]).run();
                                }
                                yield List.of();
                            }
                            default -> method.invoke(empty, arguments);
                        };
        return (StoredMachine)
                Proxy.newProxyInstance(
                        StoredMachine.class.getClassLoader(),
                        new Class<?>[] {StoredMachine.class},
                        calls);
    }

    private static LogMachine machine(StoredMachine stored) {
        return (LogMachine)
                Proxy.newProxyInstance(
                        LogMachine.class.getClassLoader(),
                        new Class<?>[] {LogMachine.class},
                        (_, method, _) -> method.getName().equals("stored") ? stored : null);
    }
}
