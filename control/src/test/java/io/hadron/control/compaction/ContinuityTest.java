package io.hadron.control.compaction;

import static io.hadron.control.compaction.TrioCopy.after;
import static io.hadron.control.compaction.TrioCopy.copy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.hadron.control.copy.CopyWindow;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.Landmark;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A source judges the proof of its copy. */
class ContinuityTest {
    private static final Duration LONG = Trio.TOMBSTONES.multipliedBy(10);

    private final Trio source = new Trio();
    private final TrioClient client = new TrioClient(source);
    private final Trio mirror = Trio.mirror();
    private final TrioClient reader = new TrioClient(mirror);

    private static void trim(Trio trio, long before) {
        trio.leader().trim(before, _ -> {});
        trio.pass(Duration.ofMillis(500));
    }

    @Test
    void theTermStartProvesALogWhoseLastBatchWasRemoved() {
        client.publish("a=1");
        copy(source, mirror);
        client.publish("a=2");
        source.pass(Trio.AFTER.multipliedBy(2));

        assertThat(client.records(1)).containsExactly("2 a=2");
        assertThat(copy(source, mirror)).isEqualTo("proven");
    }

    @Test
    void theLastBatchProvesALogWhoseTermStartWasTrimmed() {
        long last = client.idempotent(0, "a=1");
        long next = client.idempotent(1, "b=1");
        copy(source, mirror);
        trim(source, next);

        assertThat(source.leader().log().lowMark()).isGreaterThan(last);
        assertThat(copy(source, mirror)).isEqualTo("proven");
    }

    @Test
    void retentionThatOvertakesACopyIsCountedAlongTheChain() {
        client.publish("a=1");
        copy(source, mirror);
        client.publish("b=1", "c=1", "d=1");
        trim(source, client.publish("e=1"));
        Trio third = Trio.mirror();

        assertThat(copy(source, mirror)).isEqualTo("unproven");
        assertThat(copy(source, mirror)).isEqualTo("proven");
        copy(mirror, third);

        assertThat(reader.records(1)).containsExactly("1 a=1", "5 e=1");
        assertThat(third.leader().imports().proof().lostOffsets()).isEqualTo(3);
    }

    @Test
    void aNewCopyOfATrimmedLogHasLostNothing() {
        client.publish("a=1");
        trim(source, client.publish("b=1"));

        assertThat(copy(source, mirror)).isEqualTo("proven");
        assertThat(reader.records(1)).containsExactly("2 b=1");
        assertThat(mirror.leader().imports().proof().lostOffsets()).isZero();
    }

    @Test
    void aRestoredSourceDivergesDespiteEqualTermsAndRecords() {
        Trio restored = new Trio();
        restored.pass(Duration.ofSeconds(1));
        for (Trio trio : List.of(source, restored)) {
            trio.lead(1);
            new TrioClient(trio).publish("a=1");
        }
        copy(source, mirror);
        new TrioClient(restored).publish("b=1");

        assertThat(copy(restored, mirror)).isEqualTo("COPY_DIVERGED");
    }

    @Test
    void aRestoredSourceDivergesAfterCompactionHasRemovedTheDifference() {
        client.publish("a=1");
        client.publish("a=2");
        copy(source, mirror);
        Trio restored = new Trio();
        restored.lead(1);
        new TrioClient(restored).publish("b=1");
        new TrioClient(restored).publish("b=2");
        restored.pass(Trio.AFTER.multipliedBy(2));

        assertThat(new TrioClient(restored).records(1)).containsExactly("3 b=2");
        assertThat(copy(restored, mirror)).isEqualTo("COPY_DIVERGED");
    }

    @Test
    void onlyTheNewestLeaderCallsItsLogShorter() {
        client.publish("a=1");
        copy(source, mirror);
        Trio shorter = new Trio();

        assertThat(new TrioCopy(shorter, after(mirror), new CopyWindow(), false).result)
                .isEqualTo("UNAVAILABLE");
        assertThat(copy(shorter, mirror)).isEqualTo("COPY_DIVERGED");
    }

    @Test
    void aPromotedMirrorContinuesOnlyTheCopiesThatAreNotAheadOfIt() {
        Trio behind = Trio.mirror();
        Trio ahead = Trio.mirror();
        client.publish("a=1");
        copy(source, mirror);
        mirror.lead(2);
        client.publish("b=1");
        copy(source, mirror);
        copy(mirror, behind);
        client.publish("c=1");
        copy(source, ahead);
        assertThat(copy(mirror, ahead)).isEqualTo("UNAVAILABLE");

        mirror.promote();
        reader.publish("d=1");

        assertThat(copy(mirror, ahead)).isEqualTo("COPY_DIVERGED");
        assertThat(copy(mirror, behind)).isEqualTo("proven");
        assertThat(copy(mirror, behind)).isEqualTo("proven");
        assertThat(new TrioClient(behind).records(1)).containsExactly("1 a=1", "2 b=1", "4 d=1");
    }

    @Test
    void theProofOutlivesTheBatchesOfTheMirror() {
        client.publish("a=1");
        copy(source, mirror);
        Continuity proof = mirror.leader().imports().proof();
        mirror.cutPower(List.of(2, 1, 3));
        assertThat(mirror.leader().imports().proof()).isEqualTo(proof);

        trim(mirror, proof.end());
        mirror.refill(3);
        mirror.cutPower(List.of(3, 1, 2));

        assertThat(mirror.leader().log().lowMark()).isEqualTo(proof.end());
        assertThat(mirror.leader().imports().proof()).isEqualTo(proof);
        assertThat(copy(source, mirror)).isEqualTo("proven");
    }

    @Test
    void aLearnerThatLeadsAtOnceKnowsOfRemovedTombstones() {
        client.publish("a=1", "b=1");
        copy(source, mirror);
        client.publish("a");
        source.pass(LONG);
        source.members = ReplicaSet.of(new NodeId(1), new NodeId(2));
        source.learners = ReplicaSet.of(new NodeId(3));
        source.keepsHouse = false;
        source.refill(3);
        source.members = Trio.ALL;
        source.learners = ReplicaSet.NONE;
        source.cutPower(List.of(3, 1, 2));

        assertThat(copy(source, mirror)).isEqualTo("COPY_STALE");
    }

    @Test
    void thePurgeMarkArrivesNoLaterThanTheBatches() {
        client.publish("a=1", "b=1");
        copy(source, mirror);
        client.publish("a");
        source.pass(LONG);
        source.keepsHouse = false;
        long end = source.leader().log().endOffset();
        source.loses =
                (to, message) ->
                        message instanceof PeerMessage.Cleaning
                                && source.node(to).partition.log().endOffset() >= end;

        source.refill(3);
        source.cutPower(List.of(3, 1, 2));

        assertThat(copy(source, mirror)).isEqualTo("COPY_STALE");
        assertThat(copy(source, Trio.mirror())).isEqualTo("proven");
    }

    @Test
    void aYoungerMirrorCannotHealAStaleCopy() {
        client.publish("a=1", "b=1");
        copy(source, mirror);
        client.publish("a");
        client.publish("c=1");
        source.pass(LONG);
        Trio younger = Trio.mirror();
        Trio itsCopy = Trio.mirror();
        new TrioCopy(source, after(younger).setUntil(3)).into(younger);
        copy(younger, itsCopy);

        copy(source, younger);

        assertThat(copy(younger, mirror)).isEqualTo("COPY_STALE");
        assertThat(copy(younger, itsCopy)).isEqualTo("proven");
    }

    @Test
    void aPromotionDuringTheFirstCopyEndsTheCleanPart() {
        client.publish("a=1", "b=1");
        client.publish("c=1", "c=2", "c=3", "c=4", "c=5");
        source.pass(LONG);
        Trio sibling = Trio.mirror();
        for (Trio each : List.of(mirror, sibling)) {
            new TrioCopy(source, after(each).setUntil(3)).into(each);
        }
        mirror.promote();
        assertThat(copy(mirror, sibling)).isEqualTo("proven");

        reader.publish("a");
        mirror.pass(LONG);

        assertThat(copy(mirror, sibling)).isEqualTo("COPY_STALE");
    }

    @Test
    void aPromotionEndsALossThatWasOnlyAnnounced() {
        Trio early = Trio.mirror();
        Trio late = Trio.mirror();
        copy(source, mirror);
        TrioCopy.append(mirror, new Landmark(ControlBatch.LOST, 100, 0).at(1, 0));
        copy(mirror, early);
        mirror.promote();
        copy(mirror, late);

        reader.publish("a=1");

        for (Trio each : List.of(early, late)) {
            copy(mirror, each);
            assertThat(new TrioClient(each).records(1)).containsExactly("3 a=1");
        }
    }

    @Test
    void onlyACopyThatMayHaveMissedATombstoneIsStale() {
        client.publish("a=1", "b=1");
        copy(source, mirror);
        client.publish("a");
        client.publish("c=1");
        source.pass(LONG);
        Trio late = Trio.mirror();
        new TrioCopy(source, after(late).setUntil(3)).into(late);
        late.refill(3);
        late.lead(3);

        assertThat(copy(source, mirror)).isEqualTo("COPY_STALE");
        assertThat(copy(source, late)).isEqualTo("proven");
        assertThat(new TrioClient(late).records(3)).containsExactly("2 b=1", "4 c=1");
    }

    @Test
    void aMalformedRequestGetsNoBatches() {
        client.publish("a=1", "b=1");
        copy(source, mirror);

        for (var bad :
                List.of(
                        after(mirror).setFrom(-1),
                        after(mirror).setFrom(4),
                        after(mirror).setProof(ByteString.copyFromUtf8("proof")))) {
            assertThatIllegalArgumentException().isThrownBy(() -> new TrioCopy(source, bad));
        }
        assertThat(new TrioCopy(source, after(mirror).setFrom(2)).result)
                .isEqualTo("COPY_DIVERGED");
        assertThat(new TrioCopy(source, after(mirror).setFrom(0).setUntil(-1)).parts).isEmpty();
    }
}
