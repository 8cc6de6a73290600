package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.storage.StoreOp;
import io.hadron.storage.memory.MemoryDisk;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Follows the advice for groups and pipelines whose partition has lost records that they had read.
 */
class ReadersAheadTest {
    private static final GroupSettings SETTINGS =
            new GroupSettings(100, 10, Backoff.DEFAULT, null, 0, 1_000);
    private static final long HEAP = 256L << 20;

    private final MemoryDisk disk = new MemoryDisk();

    private static void loseRecords(PartitionBench bench) {
        AtomicBoolean cut = new AtomicBoolean();
        bench.on(() -> {
            bench.consumers.leader().appendAll();
            bench.shard.write(
                    new StoreOp.TruncateSuffix(PartitionBench.STREAM_GROUP, 1),
                    () -> cut.set(true));
        });
        bench.until(cut::get);
    }

    @Test
    void aGroupThatIsCreatedAgainGetsNewRecords() throws InterruptedException {
        FakeDirectory groups = new FakeDirectory();
        groups.groups.put(new ObjectId(9), SETTINGS);
        try (PartitionBench bench = new PartitionBench(disk, groups, 1)) {
            bench.subscribe(new ObjectId(9), 1, 10);
            bench.produce(5, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.session.delivered() == 5);
            loseRecords(bench);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            assertThat(bench.consumers.notLeading().getMessage())
                    .contains("Delete and create again")
                    .endsWith("group 9");
            bench.directory.groups.clear();
            bench.directory.groups.put(new ObjectId(10), SETTINGS);
            bench.on(bench.consumers::configure);
            bench.subscribe(new ObjectId(10), 1, 10);
            bench.produce(2, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.session.delivered() == 2);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, new FakeDirectory(), 3)) {
            assertThat(bench.ask(bench.consumers::isLeading)).as("the log replays").isTrue();
        }
    }

    @Test
    void aDeletedPipelineNoLongerStopsThePartition() throws InterruptedException {
        String stream = Schemas.document("Stream", "orders", "");
        MetadataState schema =
                Schemas.of(
                        stream,
                        Schemas.document(
                                "Pipeline",
                                "p",
                                "input: orders, start: first, stages: [{name: a}]"));
        try (PartitionBench bench = new PartitionBench(disk, 1, schema, HEAP)) {
            bench.produce(5, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.consumers.backlog().getFirst().getUnfinished() == 5);
            loseRecords(bench);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, 2, schema, HEAP)) {
            assertThat(bench.consumers.notLeading().getMessage())
                    .endsWith("Delete and create again: the pipeline default/p");
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, 3, Schemas.of(stream), HEAP)) {
            assertThat(bench.ask(bench.consumers::isLeading)).isTrue();
            assertThat(bench.ask(() -> bench.consumers.backlog())).isEmpty();
        }
    }
}
