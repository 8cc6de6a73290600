package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Reply;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.storage.StoreOp;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A machine that fails stops its partition or its groups, and the node goes on. */
class StoppedMachinesTest extends OnePartition {

    @Test
    void progressBeyondTheEndOfThePartitionStopsItsGroupsAndNotTheNode()
            throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            settleFirst(bench, holdFive(bench));
            bench.until(() -> bench.session.answered(1));
            // As if another replica, which lacked the records, had been made to go on by force.
            AtomicBoolean cut = new AtomicBoolean();
            bench.on(() ->
                    bench.shard.write(
                            new StoreOp.TruncateSuffix(PartitionBench.STREAM_GROUP, 1),
                            () -> cut.set(true)));
            bench.until(cut::get);
        }
        disk.crash(MemoryDisk.Crash.LOSE_UNSYNCED, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            assertThat(bench.consumers.gaveUp()).isEqualTo(StopReason.LOG_LOST);
            PartitionBench.Fate fate = bench.produce(1, 10, AckLevel.MAJORITY, 5);
            bench.until(() -> fate.acks.get() == 1 || fate.failure != null);
            assertThat(bench.consumers.isLeading()).isFalse();
        }
    }

    @Test
    void aDamagedLogOfGroupsOfTheOnlyReplicaStopsThemAndNotTheNode() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            settleFirst(bench, holdFive(bench));
            bench.until(() -> bench.session.answered(1));
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        assertThat(disk.flipBit(PartitionBench.CONSUMER_GROUP, 1, 800)).isTrue();
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            assertThat(bench.consumers.gaveUp()).isEqualTo(StopReason.DAMAGED);
            assertThat(ErrorCode.of(bench.consumers.notLeading().getCode()))
                    .isEqualTo(ErrorCode.STORAGE_DAMAGED);
            PartitionBench.Fate fate = bench.produce(1, 10, AckLevel.MAJORITY, 5);
            bench.until(() -> fate.acks.get() == 1);
            assertThat(bench.consumers.isLeading()).isFalse();
        }
    }

    @Test
    void producerStateThatMakesNoSenseStopsThePartitionAndNotTheNode() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            AtomicBoolean written = new AtomicBoolean();
            bench.on(() ->
                    bench.shard.write(
                            new StoreOp.PutState(
                                    PartitionBench.STREAM_GROUP, TABLE_END, new byte[] {1, 2, 3}),
                            () -> written.set(true)));
            bench.until(written::get);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            assertThat(bench.partition.log().gaveUp()).isEqualTo(StopReason.DAMAGED);
        }
    }

    @Test
    void aRecordThatNoGroupCanHaveWrittenStopsItsGroupsAndNotTheNode() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            bench.subscribe(GROUP, CHANNEL, 10);
            ByteBuffer foreign = BatchBuilder.single(1, null, new byte[] {99, 1, 2}, List.of());
            AtomicBoolean written = new AtomicBoolean();
            bench.on(() ->
                    bench.consumers
                            .log()
                            .append(new HeapPayload(foreign), 1, () -> written.set(true)));
            bench.until(written::get);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            assertThat(bench.consumers.gaveUp()).isEqualTo(StopReason.CONTRADICTED);
            assertThat(bench.consumers.notLeading().getMessage()).contains("report it as a defect");
            assertThat(bench.consumers.log().isServing()).as("its log goes on").isTrue();
            PartitionBench.Fate fate = bench.produce(1, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> fate.acks.get() == 1);
        }
    }

    @Test
    void aBatchThatThePartitionTripsOnStopsItAndNotTheNode() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            PartitionBench.Fate good = bench.produce(1, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> good.acks.get() == 1);
            PartitionBench.Fate bad = bench.produceDefect();
            assertThat(ErrorCode.of(failure(bad).getCode())).isEqualTo(ErrorCode.INTERNAL);
            assertThat(bad.releases).hasValue(1);
            assertThat(bench.partition.gaveUp()).isEqualTo(StopReason.DEFECT);
            assertThat(bench.ask(() -> bench.partition.log().endOffset()))
                    .as("nothing of it was done")
                    .isEqualTo(2);
            PartitionBench.Fate late = bench.produce(1, 10, AckLevel.MAJORITY, 1);
            assertThat(failure(late).getMessage()).doesNotContain("term ended");
        }
    }

    @Test
    @SuppressWarnings("NullAway") // what the machine can not be asked
    void aRequestThatTheGroupsTripOnStopsThemAndNotTheNode() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            long member = bench.subscribe(GROUP, CHANNEL, 10);
            bench.produce(5, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> bench.session.delivered() == 5);
            settle(
                    bench,
                    member,
                    1,
                    SettleRequest.newBuilder()
                            .addSettlements(whole(bench.session.deliveries().getFirst())));
            bench.until(() -> bench.session.answered(1));
            bench.on(() -> bench.consumers.leader().step(null));
            assertThat(bench.consumers.gaveUp()).isEqualTo(StopReason.DEFECT);
            assertThat(bench.ask(() -> bench.consumers.isLeading())).isFalse();
            assertThat(bench.consumers.log().isServing()).as("its log goes on").isTrue();
            PartitionBench.Fate fate = bench.produce(1, 10, AckLevel.MAJORITY, 5);
            bench.until(() -> fate.acks.get() == 1);
        }
        disk.crash(MemoryDisk.Crash.PROCESS, new Random(1));
        try (PartitionBench bench = new PartitionBench(disk, groups, 2)) {
            bench.until(bench.consumers::isLeading);
        }
    }

    @Test
    @SuppressWarnings("NullAway") // what the machine can not be asked
    void aLookThatTheGroupsTripOnStopsThemAndNotTheNode() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            bench.subscribe(GROUP, CHANNEL, 10);
            AtomicReference<Failure> refusal = new AtomicReference<>();
            bench.on(() ->
                    GroupOperations.figures(
                            bench.consumers,
                            PartitionBench.definition(null),
                            Reply.of(
                                    figures -> {
                                        throw new AssertionError("figures of nothing: " + figures);
                                    },
                                    refusal::set)));
            assertThat(refusal.get().getCode()).isEqualTo(ErrorCode.UNAVAILABLE.number());
            assertThat(bench.consumers.gaveUp()).isEqualTo(StopReason.DEFECT);
            PartitionBench.Fate fate = bench.produce(1, 10, AckLevel.MAJORITY, 0);
            bench.until(() -> fate.acks.get() == 1);
        }
    }
}
