package io.hadron.control.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.Compaction;
import io.hadron.control.stream.KafkaEnds;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.KafkaTxItems;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxDecision;
import io.hadron.storage.ReadOutcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record is written "key=value", and a tombstone as its key. */
class CleanerTest {
    private static final Duration LONG = Trio.TOMBSTONES.multipliedBy(10);
    private static final Duration A_PASS = Trio.AFTER.multipliedBy(2);

    private final Trio trio = new Trio();

    @Test
    void theNewestRecordOfEachKeyStaysAtItsOffset() {
        publish("a=1", "b=1", "c=1", "d=1", "e=1", "=keyless", "a=2");
        publish("b=2", "f=", "=keyless");
        publish("e=2", "c");
        trio.pass(Trio.AFTER.minusMillis(100));
        assertThat(records(1)).hasSize(12);
        trio.pass(A_PASS);
        assertAllHold(
                "4 d=1", "6 =keyless", "7 a=2", "8 b=2", "9 f=", "10 =keyless", "11 e=2", "12 c");
        assertThat(trio.leader().compaction().keptRecords()).isEqualTo(8);
        trio.pass(LONG);
        assertAllHold("4 d=1", "6 =keyless", "7 a=2", "8 b=2", "9 f=", "10 =keyless", "11 e=2");
        assertThat(trio.leader().compaction().tombstonesRemovedTo()).isEqualTo(13);
        long passes = trio.node(1).cleaner.passes();
        trio.pass(LONG);
        assertThat(trio.node(1).cleaner.passes()).as("passes over a clean log").isEqualTo(passes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aReplicaThatWasAwayRevivesNoKey(int nextLeader) {
        publish("a=1");
        trio.kill(3);
        publish("a=2");
        publish("a");
        publish("b=1");
        trio.pass(LONG);
        assertThat(records(1)).containsExactly("3 a", "4 b=1");
        assertThat(batches(1).get(1).lastOffsetDelta())
                .as("a gap around the end of node 3")
                .isEqualTo(1);
        trio.restart(3, nextLeader);
        assertThat(records(3)).contains("3 a");
        trio.pass(LONG);
        assertAllHold("4 b=1");
    }

    @Test
    void aRepeatedMessageMayEndTheLogInsideItsGap() {
        publish("a=1");
        ReplicaLog follower = trio.node(3).partition.log();
        var gap = new StoredBatch(1, 4, true, 0, new HeapPayload(GapBatch.of(1, 5, 1, 0)));
        follower.received(
                new NodeId(1),
                new PeerMessage.Entries(1, 1, 1, 1, 1, 5, 5, 0),
                new PeerPayload.Records(List.of(gap)));
        trio.kill(1);
        trio.settle();
        assertThat(batches(3)).extracting(BatchView::nextOffset).containsExactly(1L, 2L, 5L);
    }

    @Test
    void aLeavingNodeHoldsTombstonesBack() {
        trio.leaving.add(new NodeId(4));
        publish("a=1", "a");
        trio.pass(LONG);
        assertAllHold("2 a");
        trio.leaving.clear();
        trio.pass(LONG);
        assertAllHold();
    }

    @Test
    void aReplicaThatStopsAfterItsPassHoldsTombstonesBack() {
        publish("a=1", "a");
        trio.pass(A_PASS.plusSeconds(2));
        trio.kill(3); // without a sync for each write, its pass and the tombstone may be lost
        trio.pass(LONG);
        assertAllHold("2 a");
    }

    @Test
    void restartsAndNewLeadersDoNotStartTheWaitAnew() {
        publish("a=1", "a");
        for (int i = 0; i < 12; i++) {
            trio.kill(1 + i % 3);
            trio.restart(1 + i % 3, 1 + i % 3);
            trio.pass(Trio.AFTER);
        }
        assertAllHold();
    }

    @Test
    void transactionsKeepTheirOutcomesWithoutTheirMarkers() {
        publish("a=1", "b=1");
        long kept = intent(1, "a=2");
        intent(2, "b=2");
        trio.kill(3);
        publish("c=1", "c=2");
        trio.pass(LONG);
        assertThat(trio.leader().compaction().compactedTo())
                .as("the first open intent")
                .isEqualTo(kept);
        decide(1, List.of(kept));
        decide(2, List.of());
        trio.pass(LONG);
        assertThat(batches(1)).anyMatch(batch -> ControlBatch.typeOf(batch) == ControlBatch.MARKER);
        trio.restart(3, 3);
        trio.pass(LONG);
        trio.refill(2);
        assertAllHold("2 b=1", "3 a=2", "6 c=2");
        assertThat(batches(2))
                .noneMatch(batch ->
                        batch.isTransactional()
                                || batch.producer().isPresent()
                                || ControlBatch.typeOf(batch) == ControlBatch.MARKER);
    }

    @Test
    void onlyTheLastMarkerOfAKafkaProducerStays() {
        var producer = new ProducerEpoch(TransactionIds.firstOfKafka(0), 0);
        for (int number = 1; number <= 3; number++) {
            var end =
                    KafkaTxItems.newBuilder()
                            .addEnds(KafkaEnds.message(new KafkaMarker(producer, number, true)));
            trio.leader().received(TransactionMessage.newBuilder().setKafka(end).build());
            trio.settle();
        }
        trio.pass(LONG);
        trio.refill(3);
        assertThat(batches(3))
                .filteredOn(batch -> ControlBatch.typeOf(batch) == ControlBatch.KAFKA_MARKER)
                .hasSize(1);
        assertThat(trio.node(3).partition.transactions().lastMarkers().hasEnded(producer.id(), 3))
                .isTrue();
    }

    @Test
    void droppedOffsetsAreForgottenAndEarlierRecordsStayVisible() {
        publish("a=1");
        long dropped = intent(1, Collections.nCopies(17_000, "a=2").toArray(String[]::new));
        decide(1, List.of());
        assertThat(trio.leader().intents().isDropped(dropped)).isTrue();
        trio.pass(LONG);
        assertThat(trio.leader().intents().isDropped(dropped)).isFalse();
        assertThat(trio.leader().intents().floor()).isZero();
        assertAllHold("1 a=1");
    }

    @Test
    void aRefilledReplicaKnowsTheProducersOfEmptiedBatches() {
        for (int sequence = 0; sequence < 20; sequence++) {
            idempotent(sequence, "a=" + sequence);
        }
        publish("a=last");
        trio.pass(LONG);
        assertThat(batches(1))
                .filteredOn(batch -> batch.recordCount() == 0)
                .hasSize(ProducerRecord.WINDOW);
        trio.refill(3);
        trio.lead(3);
        assertThat(idempotent(19, "a=19")).as("the offset of the first attempt").isEqualTo(20);
        assertAllHold("21 a=last");
    }

    @Test
    void aForgottenProducerLeavesNoSequenceBehind() {
        idempotent(0, "b=1");
        idempotent(1, "a=1");
        trio.pass(Duration.ofMillis(2 * PartitionLimits.DEFAULT.producerExpiryMs()));
        publish("a=2");
        trio.pass(LONG);
        assertAllHold("1 b=1", "3 a=2");
        assertThat(batches(1)).noneMatch(batch -> batch.producer().isPresent());
    }

    @Test
    void aLowMarkInsideAGapIsCopiedWithoutTheCleanMark() {
        trio.node(1).cleans = false;
        List.of("a=1", "a=2", "a=3", "a=4").forEach(this::publish);
        trio.pass(A_PASS);
        trio.leader().trim(2, _ -> {});
        trio.pass(A_PASS);
        trio.lead(2);
        assertThat(batches(2).getFirst().baseOffset()).isEqualTo(2);
        trio.refill(3);
        assertThat(records(3)).containsExactly("4 a=4");
        trio.kill(3);
        trio.restart(3, 2);
        assertThat(trio.node(3).partition.compaction().compactedTo()).isZero();
        trio.node(1).cleans = true;
        long last = publish("a=5");
        trio.pass(LONG);
        assertAllHold(last + " a=5");
    }

    @Test
    void aTrimMayOvertakeEachStepOfAPass() {
        Trio.Node node = trio.node(1);
        for (int step = 0; step < 10; step++) {
            node.cleans = false;
            long first = publish("a=1");
            List.of("a=2", "a=3", "a=4").forEach(this::publish);
            trio.pass(LONG);
            for (int i = 0; i < step && !node.steps.isEmpty(); i++) {
                node.steps.remove().run();
                trio.settle();
            }
            // The step reads the log before the trim, and its write comes after the trim.
            Objects.requireNonNullElse(node.steps.poll(), (Runnable) () -> {}).run();
            node.partition.leaderTrimmed(first + 1);
            node.cleans = true;
            trio.pass(LONG);
            assertAllHold(first + 3 + " a=4");
        }
    }

    @Test
    void damageIsReportedAndNotWrittenOver() {
        publish("a=1", "b=1");
        publish("a=2");
        assertThat(trio.disks.get(1).flipBit(Trio.GROUP, 1, 8 * 75)).isTrue();
        trio.pass(A_PASS);
        assertThat(trio.askedForRepair).containsOnly(2);
        assertThat(trio.node(2).cleaner.failing()).isEqualTo(1);
        assertThat(Compaction.isFailing(trio.node(2).partition)).isTrue();
        assertThat(trio.node(2).store().read(Trio.GROUP, 1, 9, ByteBuffer.allocate(999)))
                .isInstanceOf(ReadOutcome.Corrupt.class);

        // The same cleaner goes on with another partition.
        trio.node(1).cleans = false;
        publish("b=2");
        trio.pass(LONG);
        trio.node(2).cleaner.check(trio.leader());
        trio.settle();
        assertThat(records(1)).containsExactly("3 a=2", "4 b=2");
    }

    @Test
    void aFullDiskTakesOnlyGapsUntilThereIsRoom() {
        publish("a=1", "b=1");
        publish("a=2");
        publish("a=3");
        trio.disks.getFirst().limitCapacity(1 << 20);
        trio.pass(A_PASS);
        assertThat(records(1)).containsExactly("1 a=1", "2 b=1", "4 a=3");
        assertThat(trio.leader().compaction().failure()).contains("too full");
        assertThat(trio.leader().compaction().compactedTo()).isLessThanOrEqualTo(1);
        trio.disks.getFirst().limitCapacity(1L << 40);
        trio.pass(LONG);
        assertAllHold("2 b=1", "4 a=3");
    }

    private void assertAllHold(String... expected) {
        trio.up.forEach((id, node) -> {
            assertThat(node.partition.compaction().failure()).isNull();
            assertThat(records(id)).as("node %d", id).containsExactly(expected);
        });
    }

    private long publish(String... records) {
        return append(builder -> builder.build(ProducerStamp.NONE, Compression.NONE), records);
    }

    private long idempotent(int sequence, String record) {
        return append(
                builder ->
                        builder.build(new ProducerStamp(5, (short) 0, sequence), Compression.NONE),
                record);
    }

    private long intent(int transaction, String... records) {
        return append(
                builder -> builder.buildIntent(TransactionIds.first(0) + transaction), records);
    }

    private void decide(int transaction, List<Long> kept) {
        trio.leader()
                .received(
                        TransactionMessage.newBuilder()
                                .addDecisions(
                                        TxDecision.newBuilder()
                                                .setId(TransactionIds.first(0) + transaction)
                                                .addAllBaseOffsets(kept))
                                .build());
        trio.pass(Duration.ofMillis(500));
    }

    private long append(Function<BatchBuilder, ByteBuffer> build, String... records) {
        BatchBuilder builder =
                new BatchBuilder(new BatchCodec())
                        .begin(ByteBuffer.allocate(100 + 30 * records.length));
        for (String record : records) {
            String[] parts = record.split("=", -1);
            assertThat(
                            builder.tryAppend(
                                    1_000,
                                    parts[0].isEmpty() ? null : parts[0].getBytes(UTF_8),
                                    parts.length == 1 ? null : parts[1].getBytes(UTF_8),
                                    List.of()))
                    .isTrue();
        }
        ByteBuffer bytes = build.apply(builder);
        BatchView view = BatchView.of(bytes, 0);
        var info =
                new BatchInfo(
                        records.length,
                        bytes.limit(),
                        1_000,
                        view.producerId(),
                        view.producerEpoch(),
                        view.baseSequence(),
                        view.isTransactional(),
                        false);
        List<Long> offsets = new ArrayList<>();
        ProduceAnswer answer =
                new ProduceAnswer() {
                    @Override
                    public void acked(long baseOffset, long term, boolean duplicate) {
                        offsets.add(baseOffset);
                    }

                    @Override
                    public void failed(Failure failure) {
                        throw new AssertionError(failure.toString());
                    }
                };
        trio.leader()
                .produce(
                        new ProduceCall(
                                info,
                                new HeapPayload(bytes),
                                AckLevel.MAJORITY,
                                1_000,
                                answer,
                                () -> {}));
        trio.settle();
        return offsets.getFirst();
    }

    /** Reads as clients do, so that a cached batch would show. */
    private List<BatchView> batches(int node) {
        StreamController partition = trio.node(node).partition;
        List<BatchView> found = new ArrayList<>();
        partition.read(
                partition.log().lowMark(),
                1 << 16,
                result ->
                        ((ReadResult.Batches) result)
                                .batches()
                                .forEach(batch ->
                                        found.add(BatchView.of(batch.payload().bytes(), 0))));
        trio.settle();
        assertThat(found.getLast().nextOffset()).isEqualTo(partition.log().committedEnd());
        return found;
    }

    private List<String> records(int node) {
        List<String> found = new ArrayList<>();
        BatchReader reader = new BatchReader(new BatchCodec(), 1 << 20);
        for (BatchView batch : batches(node)) {
            reader.open(batch);
            while (!batch.isControl() && reader.next()) {
                RecordView record = reader.record();
                found.add(
                        record.offset()
                                + " "
                                + text("", record.copyKey())
                                + text("=", record.copyValue()));
            }
        }
        return found;
    }

    private static String text(String prefix, byte @Nullable [] bytes) {
        return bytes == null ? "" : prefix + new String(bytes, UTF_8);
    }
}
