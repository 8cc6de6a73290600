package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.PeerPayload;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.Compaction;
import io.hadron.control.stream.KafkaEnds;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.model.Retention;
import io.hadron.core.partition.PartitionLimits;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.wire.peer.KafkaTxItems;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.storage.ReadOutcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CleanerTest {
    private static final Duration LONG = Trio.TOMBSTONES.multipliedBy(10);
    private static final Duration A_PASS = Trio.AFTER.multipliedBy(2);

    private final Trio trio = new Trio();
    private final TrioClient client = new TrioClient(trio);

    @Test
    void theNewestRecordOfEachKeyStaysAtItsOffset() {
        client.publish("a=1", "b=1", "c=1", "d=1", "e=1", "=keyless", "a=2");
        client.publish("b=2", "f=", "=keyless");
        client.publish("e=2", "c");
        trio.pass(Trio.AFTER.minusMillis(100));
        assertThat(client.records(1)).hasSize(12);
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

    @Test
    void aRecordForOneAddresseeReplacesNoValue() {
        client.publish("a=1");
        client.publish("a=2");
        client.call("a=private");
        client.publish("b=1");
        trio.pass(A_PASS);
        assertAllHold("2 a=2", "3 a=private", "4 b=1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aReplicaThatWasAwayRevivesNoKey(int nextLeader) {
        client.publish("a=1");
        trio.kill(3);
        client.publish("a=2");
        client.publish("a");
        client.publish("b=1");
        trio.pass(LONG);
        assertThat(client.records(1)).containsExactly("3 a", "4 b=1");
        assertThat(client.batches(1).get(1).lastOffsetDelta())
                .as("a gap around the end of node 3")
                .isEqualTo(1);
        trio.restart(3, nextLeader);
        assertThat(client.records(3)).contains("3 a");
        trio.pass(LONG);
        assertAllHold("4 b=1");
    }

    @Test
    void aRepeatedMessageMayEndTheLogInsideItsGap() {
        client.publish("a=1");
        ReplicaLog follower = trio.node(3).partition.log();
        var gap = new StoredBatch(1, 4, true, 0, new HeapPayload(GapBatch.of(1, 5, 1, 0)));
        follower.received(
                new NodeId(1),
                new PeerMessage.Entries(1, 1, 1, 1, 1, 5, 5, 0),
                new PeerPayload.Records(List.of(gap)));
        trio.kill(1);
        trio.settle();
        assertThat(client.batches(3)).extracting(BatchView::nextOffset).containsExactly(1L, 2L, 5L);
    }

    @Test
    void aFollowerThatMissedTheLastCommitIsCleanedToo() {
        trio.loses = (to, message) -> to == 3 && message instanceof PeerMessage.CommitNotice;
        client.publish("a=1", "a");
        trio.pass(LONG);
        assertThat(client.records(1)).containsExactly("2 a");

        trio.loses = (_, _) -> false;
        trio.pass(LONG);

        assertAllHold();
    }

    @Test
    void aLeavingNodeHoldsTombstonesBack() {
        trio.leaving.add(new NodeId(4));
        client.publish("a=1", "a");
        trio.pass(LONG);
        assertAllHold("2 a");
        trio.leaving.clear();
        trio.pass(LONG);
        assertAllHold();
    }

    @Test
    void aReplicaThatStopsAfterItsPassHoldsTombstonesBack() {
        client.publish("a=1", "a");
        trio.pass(A_PASS.plusSeconds(2));
        trio.kill(3); // without a sync for each write, its pass and the tombstone may be lost
        trio.pass(LONG);
        assertAllHold("2 a");
    }

    @Test
    void restartsAndNewLeadersDoNotStartTheWaitAnew() {
        client.publish("a=1", "a");
        for (int i = 0; i < 12; i++) {
            trio.kill(1 + i % 3);
            trio.restart(1 + i % 3, 1 + i % 3);
            trio.pass(Trio.AFTER);
        }
        assertAllHold();
    }

    @Test
    void transactionsKeepTheirOutcomesWithoutTheirMarkers() {
        client.publish("a=1", "b=1");
        long kept = client.intent(1, "a=2");
        client.intent(2, "b=2");
        trio.kill(3);
        client.publish("c=1", "c=2");
        trio.pass(LONG);
        assertThat(trio.leader().compaction().compactedTo())
                .as("the first open intent")
                .isEqualTo(kept);
        client.decide(1, List.of(kept));
        client.decide(2, List.of());
        trio.pass(LONG);
        assertThat(client.batches(1))
                .anyMatch(batch -> ControlBatch.typeOf(batch) == ControlBatch.MARKER);
        trio.restart(3, 3);
        trio.pass(LONG);
        trio.refill(2);
        assertAllHold("2 b=1", "3 a=2", "6 c=2");
        assertThat(client.batches(2))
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
        assertThat(client.batches(3))
                .filteredOn(batch -> ControlBatch.typeOf(batch) == ControlBatch.KAFKA_MARKER)
                .hasSize(1);
        assertThat(trio.node(3).partition.transactions().lastMarkers().hasEnded(producer.id(), 3))
                .isTrue();
    }

    @Test
    void droppedOffsetsAreForgottenAndEarlierRecordsStayVisible() {
        client.publish("a=1");
        long dropped = client.intent(1, Collections.nCopies(17_000, "a=2").toArray(String[]::new));
        client.decide(1, List.of());
        assertThat(trio.leader().intents().isDropped(dropped)).isTrue();
        trio.pass(LONG);
        assertThat(trio.leader().intents().isDropped(dropped)).isFalse();
        assertThat(trio.leader().intents().floor()).isZero();
        assertAllHold("1 a=1");
    }

    @Test
    void aRefilledReplicaKnowsTheProducersOfEmptiedBatches() {
        for (int sequence = 0; sequence < 20; sequence++) {
            client.idempotent(sequence, "a=" + sequence);
        }
        client.publish("a=last");
        trio.pass(LONG);
        assertThat(client.batches(1))
                .filteredOn(batch -> batch.recordCount() == 0)
                .hasSize(ProducerRecord.WINDOW);
        trio.refill(3);
        trio.lead(3);
        assertThat(client.idempotent(19, "a=19"))
                .as("the offset of the first attempt")
                .isEqualTo(20);
        assertAllHold("21 a=last");
    }

    @Test
    void aForgottenProducerLeavesNoSequenceBehind() {
        client.idempotent(0, "b=1");
        client.idempotent(1, "a=1");
        trio.pass(Duration.ofMillis(2 * PartitionLimits.DEFAULT.producerExpiryMs()));
        client.publish("a=2");
        trio.pass(LONG);
        assertAllHold("1 b=1", "3 a=2");
        assertThat(client.batches(1)).noneMatch(batch -> batch.producer().isPresent());
    }

    @Test
    void aLowMarkInsideAGapIsCopiedWithoutTheCleanMark() {
        trio.node(1).cleans = false;
        List.of("a=1", "a=2", "a=3", "a=4").forEach(client::publish);
        trio.pass(A_PASS);
        trio.leader().trim(2, _ -> {});
        trio.pass(A_PASS);
        trio.lead(2);
        assertThat(client.batches(2).getFirst().baseOffset()).isEqualTo(2);
        trio.refill(3);
        assertThat(client.records(3)).containsExactly("4 a=4");
        trio.kill(3);
        trio.restart(3, 2);
        assertThat(trio.node(3).partition.compaction().compactedTo()).isZero();
        trio.node(1).cleans = true;
        long last = client.publish("a=5");
        trio.pass(LONG);
        assertAllHold(last + " a=5");
    }

    @Test
    void aTrimMayOvertakeEachStepOfAPass() {
        Trio.Node node = trio.node(1);
        for (int step = 0; step < 10; step++) {
            node.cleans = false;
            long first = client.publish("a=1");
            List.of("a=2", "a=3", "a=4").forEach(client::publish);
            trio.pass(LONG);
            for (int i = 0; i < step && !node.steps.isEmpty(); i++) {
                node.steps.remove().run();
                trio.settle();
            }
            // The step reads the log before the trim, and its write comes after the trim.
            Objects.requireNonNullElse(node.steps.poll(), (Runnable) () -> {}).run();
            node.partition.log().trim(first + 1);
            node.cleans = true;
            trio.pass(LONG);
            assertAllHold(first + 3 + " a=4");
        }
    }

    @Test
    void damageIsReportedAndNotWrittenOver() {
        client.publish("a=1", "b=1");
        client.publish("a=2");
        assertThat(trio.disks.get(1).flipBit(Trio.GROUP, 1, 8 * 75)).isTrue();
        trio.pass(A_PASS);
        assertThat(trio.askedForRepair).containsOnly(2);
        assertThat(trio.node(2).cleaner.failing()).isEqualTo(1);
        assertThat(Compaction.isFailing(trio.node(2).partition)).isTrue();
        assertThat(trio.node(2).store().read(Trio.GROUP, 1, 9, ByteBuffer.allocate(999)))
                .isInstanceOf(ReadOutcome.Corrupt.class);

        // The same cleaner goes on with another partition.
        trio.node(1).cleans = false;
        client.publish("b=2");
        trio.pass(LONG);
        trio.node(2).cleaner.check(trio.leader());
        trio.settle();
        assertThat(client.records(1)).containsExactly("3 a=2", "4 b=2");
    }

    @Test
    void aFullDiskTakesOnlyGapsUntilThereIsRoom() {
        client.publish("a=1", "b=1");
        client.publish("a=2");
        client.publish("a=3");
        trio.disks.getFirst().limitCapacity(1 << 20);
        trio.pass(A_PASS);
        assertThat(client.records(1)).containsExactly("1 a=1", "2 b=1", "4 a=3");
        assertThat(trio.leader().compaction().failure()).contains("too full");
        assertThat(trio.leader().compaction().compactedTo()).isLessThanOrEqualTo(1);
        trio.disks.getFirst().limitCapacity(1L << 40);
        trio.pass(LONG);
        assertAllHold("2 b=1", "4 a=3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NONE", "ZSTD"})
    void aBatchTooLargeForTheHeapFailsOnlyItsPass(Compression compression) {
        trio.heapBytes = 1 << 20;
        trio.kill(3);
        trio.restart(3, 1);
        long first =
                client.publish(
                        compression, Collections.nCopies(17_000, "a=1").toArray(String[]::new));
        trio.pass(A_PASS);
        assertThat(trio.node(3).partition.compaction().failure()).contains("HADRON_HEAP");
        trio.heapBytes = 1 << 30;
        trio.kill(3);
        trio.restart(3, 1);
        trio.pass(A_PASS);
        assertAllHold(first + 16_999 + " a=1");
    }

    @Test
    void nothingGoesOnceCompactionIsOffAndANewReplicaCountsRight() {
        client.publish("a=1", "a", "b=1", "b=2");
        trio.pass(LONG);
        trio.up.values().forEach(node -> node.cleans = false);
        client.publish("b=3", "b");
        trio.pass(LONG);

        trio.configure(
                trio.leader().spec().withRetention(Retention.UNLIMITED).withWasCompacted(true));
        trio.up.values().forEach(node -> node.cleans = true);
        trio.refill(3);
        trio.pass(LONG);
        trio.lead(3);

        assertAllHold("4 b=2", "5 b=3", "6 b");
        assertThat(trio.leader().visible().isSparse()).isTrue();
        assertThat(trio.leader().visible().recordsBetween(0, 7)).isEqualTo(3);
        assertThat(trio.leader().compaction().marks().purge())
                .as("tells stale copies")
                .isEqualTo(5);
    }

    private void assertAllHold(String... expected) {
        trio.up.forEach((id, node) -> {
            assertThat(node.partition.compaction().failure()).isNull();
            assertThat(client.records(id)).as("node %d", id).containsExactly(expected);
        });
    }
}
