package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.journal.ConsumerJournal;
import io.hadron.control.log.StoredState;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.OnFailure;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Verdict;
import io.hadron.storage.memory.MemoryDisk;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log of the groups is ahead of its partition after a forced recovery, or behind. */
class GroupsAfterLossTest extends OnePartition {
    private static final long ALL = Long.MAX_VALUE;
    private static final MetadataView SCHEMA =
            Schemas.of(
                    Schemas.document("Stream", "orders", ""),
                    Schemas.document("Group", "g", "stream: orders"));

    /** The second term follows a loss. */
    private PartitionBench start(long term) {
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        return new PartitionBench(disk, groups, term, Schemas.afterLoss(SCHEMA, 0, 2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupThatIsAheadGetsNewRecordsAndCountsTheLostOnes(boolean byKey)
            throws InterruptedException {
        groups.groups.put(
                GROUP,
                new GroupSettings(
                        100, 10, Backoff.DEFAULT, null, 0, 1_000, byKey ? OnFailure.HOLD : null));
        try (PartitionBench bench = new PartitionBench(disk, groups, 1)) {
            holdFive(bench);
            bench.cut(1, ALL);
        }
        try (PartitionBench bench = start(2)) {
            PartitionBench.Fate fate = bench.produce(3, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> fate.acks.get() == 1);
            assertThat(fate.offset).isEqualTo(6);
        }
        try (PartitionBench bench = start(3)) {
            bench.subscribe(GROUP, CHANNEL, 10);
            bench.until(() -> bench.session.delivered() == 3);
            assertThat(
                            bench.ask(() ->
                                    bench.consumers.machine().status(GROUP).counters().trimmed()))
                    .isEqualTo(5);
            assertThat(bench.ask(() -> bench.partition.visible().recordsBetween(0, 9)))
                    .isEqualTo(3);
        }
    }

    /** A new replica gets the table of producers before their records. */
    @Test
    void theRetryOfALostBatchIsNotAcknowledged() throws InterruptedException {
        try (PartitionBench bench = new PartitionBench(disk, groups, 1)) {
            for (int sequence : List.of(0, 5)) {
                PartitionBench.Fate fate = bench.produce(5, 10, AckLevel.MAJORITY, sequence);
                bench.until(() -> fate.acks.get() == 1);
            }
            bench.on(bench.partition::enforceRetention); // stores the table
            bench.cut(1, ALL);
        }
        try (PartitionBench bench = start(2)) {
            bench.until(() -> bench.partition.log().committedEnd() == 11);
            for (int sequence : List.of(0, 5)) {
                assertThat(failure(bench.produce(5, 10, AckLevel.MAJORITY, sequence)).getMessage())
                        .contains("has lost the first copy");
            }
            PartitionBench.Fate next = bench.produce(1, 10, AckLevel.MAJORITY, 10);
            bench.until(() -> next.offset == 11);
        }
    }

    @Test
    void deadLettersDoNotRepeatTheIdsOfForgottenOnes() throws InterruptedException {
        BatchInfo first;

        try (PartitionBench bench = bench(true)) {
            bench.produce(5, 10, AckLevel.MAJORITY, 0);
            first = reject(bench);
            bench.cut(ALL, 1);
        }
        try (PartitionBench bench = start(2)) {
            BatchInfo next = reject(bench);
            assertThat(next.producerEpoch()).isGreaterThan(first.producerEpoch());
            assertThat(next.baseSequence()).isZero();
        }
        try (PartitionBench bench = start(3)) {
            assertThat(bench.ask(bench.consumers::isLeading)).as("the log replays").isTrue();
        }
    }

    private static BatchInfo reject(PartitionBench bench) {
        List<BatchInfo> letters = new CopyOnWriteArrayList<>();
        bench.directory.deadLetters =
                (_, call) -> {
                    letters.add(call.batch());
                    call.release().run();
                };
        long member = bench.subscribe(GROUP, CHANNEL, 10);
        bench.until(() -> bench.session.delivered() == 5);
        settle(
                bench,
                member,
                1,
                SettleRequest.newBuilder()
                        .addSettlements(
                                whole(bench.session.deliveries().getFirst())
                                        .setVerdict(Verdict.REJECT)
                                        .addRanges(1)
                                        .addRanges(1)));
        bench.until(() -> !letters.isEmpty());
        return letters.getFirst();
    }

    /**
     * A replica gets the snapshot first, and then the records that hold the payloads of pipelines.
     */
    @Test
    void aSnapshotBeyondTheEndOfItsLogIsServed() throws InterruptedException {
        MetadataView schema =
                Schemas.of(
                        Schemas.document("Stream", "orders", ""),
                        Schemas.document(
                                "Pipeline",
                                "p",
                                "input: orders, start: first, stages: [{name: a}]"));
        groups.groups.put(GROUP, settings(false));
        try (PartitionBench bench = new PartitionBench(disk, groups, 1, schema)) {
            for (int i = 0; bench.ask(() -> snapshotEnd(bench)) == 0; i++) {
                PartitionBench.Fate fate = bench.produce(1, 200_000, AckLevel.MAJORITY, i);
                bench.until(() -> fate.acks.get() == 1);
            }
            long end = bench.ask(() -> bench.consumers.log().lowMark()) + 1;
            assertThat(bench.ask(() -> snapshotEnd(bench))).isGreaterThan(end + 1);
            bench.cut(ALL, end);
        }
        for (int term = 2; term <= 3; term++) {
            disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
            try (PartitionBench bench =
                    new PartitionBench(disk, groups, term, Schemas.afterLoss(schema, 0, 2))) {
                assertThat(bench.consumers.gaveUp()).isNull();
                bench.subscribe(GROUP, CHANNEL, 1);
                bench.until(() -> bench.session.delivered() == 1);
            }
        }
    }

    private static long snapshotEnd(PartitionBench bench) {
        return ConsumerJournal.snapshotEnd(
                StoredState.onDisk(bench.store, PartitionBench.CONSUMER_GROUP));
    }
}
