package io.hadron.control.compaction;

import static io.hadron.control.compaction.DenseLogTest.origins;
import static io.hadron.control.compaction.DenseLogTest.trim;
import static io.hadron.control.compaction.TrioCopy.after;
import static io.hadron.control.compaction.TrioCopy.copy;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.Landmark;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.Origins;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of a dense stream proves its continuity without any term start. */
class DenseCopyTest {

    private static final Duration LONG = Trio.TOMBSTONES.multipliedBy(10);

    private final Trio source = Trio.dense();
    private final TrioClient client = new TrioClient(source);
    private final Trio mirror = Trio.denseMirror();
    private final TrioClient reader = new TrioClient(mirror);

    private static ByteString lineage(long cleanEnd, Origins.Run... runs) {
        return ByteString.copyFrom(
                Lineage.encode(new Lineage(cleanEnd, new Origins(List.of(runs)))));
    }

    @Test
    void aPromotedMirrorGoesOnAtTheEndOfItsSourceWithANewOrigin() {
        client.publish("a=1");
        source.lead(2);
        client.publish("b=1");
        copy(source, mirror);
        mirror.cutPower(List.of(2, 1, 3));

        mirror.promote();
        reader.publish("c=1");
        Trio back = Trio.denseMirror();
        copy(mirror, back);

        assertThat(new TrioClient(back).records(1)).containsExactly("0 a=1", "1 b=1", "2 c=1");
        assertThat(origins(back))
                .containsAll(origins(source))
                .isEqualTo(origins(mirror))
                .doesNotHaveDuplicates();
        assertThat(copy(mirror, back)).isEqualTo("proven");
    }

    @Test
    void aRestoredSourceDivergesDespiteEqualTermsTimesAndRecords() {
        Trio restored = Trio.dense();
        new TrioClient(restored).publish("a=1");
        client.publish("a=1");
        copy(source, mirror);
        mirror.refill(3);
        mirror.cutPower(List.of(3, 1, 2));

        assertThat(copy(restored, mirror)).isEqualTo("COPY_DIVERGED");
        assertThat(copy(Trio.dense(), mirror)).isEqualTo("COPY_DIVERGED");
        assertThat(copy(source, mirror)).isEqualTo("proven");
    }

    @Test
    void aForkDivergesAfterCompactionHasRemovedTheDifference() {
        Trio ahead = Trio.denseMirror();
        client.publish("a=1");
        copy(source, mirror);
        client.publish("b=1");
        copy(source, ahead);
        mirror.promote();
        reader.publish("c=1");
        reader.publish("c=2");
        mirror.pass(LONG);

        assertThat(reader.records(1)).containsExactly("0 a=1", "2 c=2");
        assertThat(copy(mirror, ahead)).isEqualTo("COPY_DIVERGED");
    }

    @Test
    void originsInsideOneGapReachNewReplicasAndCopies() {
        for (int term = 0; term < 4; term++) {
            source.lead(1);
            client.publish("a=" + term);
            copy(source, mirror);
        }
        mirror.pass(LONG);
        assertThat(reader.batches(1)).hasSize(2);

        mirror.refill(3);
        mirror.lead(3);
        Trio third = Trio.denseMirror();
        new TrioCopy(mirror, after(third).setUntil(2)).into(third);

        assertThat(copy(mirror, third)).isEqualTo("proven");
        assertThat(origins(third)).isEqualTo(origins(source));
    }

    @Test
    void onlyACopyThatMayHaveMissedATombstoneIsStale() {
        client.publish("a=1", "b=1");
        copy(source, mirror);
        client.publish("a");
        client.publish("c=1");
        source.pass(LONG);
        Trio late = Trio.denseMirror();
        new TrioCopy(source, after(late).setUntil(2)).into(late);
        late.keepsHouse = false;
        late.refill(3);
        late.cutPower(List.of(3, 1, 2));

        assertThat(copy(source, mirror)).isEqualTo("COPY_STALE");
        assertThat(copy(source, late)).isEqualTo("proven");
        assertThat(copy(late, mirror)).isEqualTo("COPY_STALE");
        assertThat(new TrioClient(late).records(3)).containsExactly("1 b=1", "3 c=1");
    }

    @Test
    void aTruncatedImportLeavesNeitherOriginNorCleanEnd() {
        mirror.loses = (_, _) -> true;
        TrioCopy.append(
                mirror,
                CopiedBatches.gap(0, 2, 0),
                lineage(50, new Origins.Run(0, 7, 0), new Origins.Run(1, 8, 1)));
        assertThat(mirror.leader().imports().proof().cleanEnd()).isEqualTo(50);
        mirror.kill(1);
        mirror.loses = (_, _) -> false;
        mirror.lead(2);
        client.publish("a=1", "b=1");
        copy(source, mirror);
        Continuity proof = mirror.leader().imports().proof();

        mirror.restart(1, 2);
        mirror.cutPower(List.of(1, 2, 3));

        assertThat(mirror.leader().imports().proof()).isEqualTo(proof);
        assertThat(origins(mirror)).isEqualTo(origins(source));
    }

    @Test
    void retentionThatOvertakesACopyIsCounted() {
        client.publish("a=1");
        copy(source, mirror);
        client.publish("b=1");
        source.lead(2);
        client.publish("c=1");
        trim(source, client.publish("d=1"));

        assertThat(copy(source, mirror)).isEqualTo("unproven");
        assertThat(copy(source, mirror)).isEqualTo("proven");
        assertThat(reader.records(1)).containsExactly("0 a=1", "3 d=1");
        assertThat(mirror.leader().imports().proof().lostOffsets()).isEqualTo(2);
        assertThat(origins(mirror).getLast()).isEqualTo(origins(source).getLast());
    }

    @Test
    void aPromotionEndsALossThatWasOnlyAnnounced() {
        Trio third = Trio.denseMirror();
        TrioCopy.append(mirror, new Landmark(ControlBatch.LOST, 100, 0).at(0, 0), lineage(0));
        copy(mirror, third);
        mirror.promote();
        reader.publish("a=1");

        copy(mirror, third);

        assertThat(new TrioClient(third).records(1)).containsExactly("1 a=1");
        assertThat(third.leader().imports().proof().lostEnd()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPromotionEndsAnAnnouncedLossAlongAChain(boolean dense) {
        Supplier<Trio> mirrors = dense ? Trio::denseMirror : Trio::mirror;
        Trio first = mirrors.get();
        Trio second = mirrors.get();
        Trio third = mirrors.get();
        TrioCopy.append(
                first,
                new Landmark(ControlBatch.LOST, 100, 0).at(0, 0),
                dense ? lineage(0) : ByteString.EMPTY);
        copy(first, second);
        copy(second, third);
        first.promote();
        long offset = new TrioClient(first).publish("a=1");

        copy(first, second);
        copy(second, third);

        assertThat(new TrioClient(third).records(1)).containsExactly(offset + " a=1");
        assertThat(origins(third)).isEqualTo(origins(first));
    }

    @Test
    void aCopyLeavesALossInsideABatchThatItsNewSourceStillHas() {
        Trio third = Trio.denseMirror();
        client.publish("a=1", "b=1");
        copy(source, mirror);
        client.publish("c=1");
        trim(source, 3);
        new TrioCopy(source, after(third)).firstBatchInto(third);
        mirror.promote();
        reader.publish("d=1");

        assertThat(copy(mirror, third)).isEqualTo("proven");

        assertThat(new TrioClient(third).records(1)).containsExactly("2 d=1");
        third.cutPower(List.of(2, 1, 3));
        assertThat(third.leader().firstOffset()).isLessThanOrEqualTo(2);
    }

    @Test
    void aCopyThatWouldDropTheLineageIsRefused() {
        client.publish("a=1");
        ByteBuffer gap = CopiedBatches.gap(0, 1, 0);

        assertThat(copy(source, Trio.mirror())).isEqualTo("INVALID_REQUEST");
        assertThat(TrioCopy.append(mirror, gap)).isEqualTo("IMPORT_REFUSED");
        assertThat(TrioCopy.append(Trio.mirror(), gap, lineage(0))).isEqualTo("IMPORT_REFUSED");
        assertThat(TrioCopy.append(mirror, gap, lineage(0).substring(1)))
                .isEqualTo("INVALID_REQUEST");
    }

    @Test
    void anEmptyStreamDiffersFromAMirrorThatHasNotReachedItsSource() {
        assertThat(isNeverWritten(source)).isTrue();
        assertThat(isNeverWritten(mirror)).isFalse();

        TrioCopy.append(mirror, ByteBuffer.allocate(0), lineage(0));

        assertThat(isNeverWritten(mirror)).isTrue();
    }

    private boolean isNeverWritten(Trio trio) {
        return new TrioCopy(trio, after(mirror)).headers.getFirst().getNeverWritten();
    }

    @Test
    void theStartOfACopySurvivesABrokenFirstAttemptAndReachesItsOwnCopies() {
        Trio third = Trio.denseMirror();
        client.publish("a=1", "b=1");
        client.publish("c=1", "d=1");
        source.start = 3;
        source.lead(1);

        new TrioCopy(source, after(mirror)).firstBatchInto(mirror);
        copy(mirror, third);
        mirror.refill(3);
        mirror.cutPower(List.of(3, 1, 2));
        copy(source, mirror);
        source.start = 4;
        source.lead(1);
        client.publish("f=1");
        copy(source, mirror);
        copy(mirror, third);
        mirror.promote();

        assertThat(source.leader().firstOffset()).isEqualTo(4);
        assertThat(mirror.leader().firstOffset()).isEqualTo(3);
        assertThat(third.leader().firstOffset()).isEqualTo(3);
    }

    @Test
    void aStartThatACopyHasNotReachedHidesNoRecordAfterItsPromotion() {
        client.publish("a=1", "b=1", "c=1");
        trim(source, 3);
        new TrioCopy(source, after(mirror)).firstBatchInto(mirror);
        mirror.promote();

        long offset = reader.publish("d=1");
        mirror.cutPower(List.of(2, 1, 3));

        assertThat(mirror.leader().firstOffset()).isEqualTo(offset);
    }
}
