package io.hadron.control.compaction;

import static io.hadron.control.compaction.TrioCopy.after;
import static io.hadron.control.compaction.TrioCopy.append;
import static io.hadron.control.compaction.TrioCopy.copy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.copy.CopyWindow;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.Landmark;
import io.hadron.proto.batch.Origins;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Reading for a copy, and importing. */
class MirrorLogTest {
    private static final Duration LONG = Trio.TOMBSTONES.multipliedBy(10);

    private final Trio source = new Trio();
    private final TrioClient client = new TrioClient(source);
    private final Trio mirror = Trio.mirror();
    private final TrioClient reader = new TrioClient(mirror);

    @Test
    void aCopyWaitsForTransactionsAndGetsOnlyTheCommittedOnes() {
        long kept = client.intent(1, "a=1");
        client.intent(2, "b=1", "c=1");
        client.idempotent(0, "d=1");
        TrioCopy copy = new TrioCopy(source, after(mirror));
        assertThat(copy.headers.getLast().getDecidedEnd()).isEqualTo(kept);
        assertThat(copy.headers.getLast().getNext()).isEqualTo(kept);

        client.decide(1, List.of(kept));
        client.decide(2, List.of());
        copy.into(mirror);
        mirror.lead(2);

        assertThat(reader.records(2)).containsExactly("1 a=1", "4 d=1");
        assertThat(mirror.leader().visible().hiddenFrom(0))
                .isEqualTo(source.leader().visible().hiddenFrom(0));
        mirror.promote();
        long end = mirror.leader().log().endOffset();
        assertThat(reader.idempotent(0, "d=2")).isEqualTo(end);
    }

    @Test
    void aBackupPassesAnOpenTransactionAndReturnsToIt() {
        long open = client.intent(1, "a=1");
        client.publish("b=1");
        new TrioCopy(source, after(mirror).setPassesUndecided(true)).into(mirror);
        assertThat(reader.records(1)).containsExactly("2 b=1");

        client.decide(1, List.of(open));
        TrioCopy again = new TrioCopy(source, after(mirror).setFrom(open));

        assertThat(again.result).isEqualTo("proven");
        assertThat(BatchView.of(again.parts.getFirst(), 0).isControl()).isFalse();
    }

    @Test
    void channelsShareOneWindowAndReportWhileTheyWait() {
        client.publish("a=1");
        CopyWindow window = new CopyWindow();
        TrioCopy first = new TrioCopy(source, after(mirror).setWindowBytes(10), window, true);
        TrioCopy second = new TrioCopy(source, after(mirror).setWindowBytes(10), window, true);
        source.pass(Duration.ofSeconds(3));
        assertThat(first.parts).hasSize(1);
        assertThat(second.parts).isEmpty();
        assertThat(second.headers).hasSize(4);

        first.channel.close();
        source.settle();
        assertThat(second.parts).hasSize(1);
        second.channel.grant(second.parts.getFirst().limit());
        source.settle();
        assertThat(second.headers.getLast().getNext()).isEqualTo(2);
    }

    @Test
    void anImportGoesOnlyToTheEnd() {
        assertThat(append(mirror, CopiedBatches.gap(0, 5, 0))).isEqualTo("end 5");
        mirror.lead(2);
        assertThat(append(mirror, CopiedBatches.gap(0, 5, 0))).isEqualTo("end 5");
        assertThat(append(mirror, CopiedBatches.gap(3, 8, 0))).isEqualTo("end 8");
        assertThat(append(mirror, CopiedBatches.gap(9, 10, 0))).isEqualTo("OFFSET_OUT_OF_RANGE");
        mirror.leader().setDiskFull(true);
        assertThat(append(mirror, CopiedBatches.gap(8, 9, 0))).isEqualTo("STORAGE_FULL");
        mirror.promote();
        assertThat(append(mirror, CopiedBatches.gap(9, 10, 0))).isEqualTo("IMPORT_REFUSED");
    }

    @Test
    void anUncommittedImportLeavesNoTraceInTheProof() {
        copy(source, mirror);
        Continuity proof = mirror.leader().imports().proof();
        mirror.loses = (_, _) -> true;
        assertThat(append(mirror, new Landmark(ControlBatch.COPIED_START, 9, 0).at(1, 0)))
                .isEmpty();
        mirror.kill(1);
        mirror.loses = (_, _) -> false;
        mirror.lead(2);
        mirror.restart(1, 1);

        assertThat(mirror.leader().imports().proof()).isEqualTo(proof);
    }

    @Test
    void theStateKeysNeverChange() {
        copy(source, mirror);
        append(mirror, CopiedBatches.gap(1, 5_000, 0));
        mirror.pass(Duration.ofSeconds(1));

        assertThat(stored("mp"))
                .isEqualTo(mirror.leader().imports().proof().with(Origins.NONE).encode());
        assertThat(stored("ms")).containsExactly(1);
        assertThat(stored("me")).hasSize(24);
        mirror.cutPower(List.of(1, 2, 3));
        assertThat(mirror.leader().visible().hiddenFrom(0)).isEqualTo(5_000);
    }

    private byte @Nullable [] stored(String table) {
        return mirror.node(1)
                .store()
                .getState(Trio.GROUP, Arrays.copyOf(table.getBytes(StandardCharsets.US_ASCII), 10));
    }

    @Test
    void aClientCannotFillTheMirrorOfALink() {
        Trio linked = Trio.mirror(new MirrorSpec.Linked("eu", QualifiedName.of("shop", "orders")));

        assertThat(append(linked, CopiedBatches.gap(0, 1, 0))).isEqualTo("IMPORT_REFUSED");
    }

    @Test
    void noOtherWriterTakesAnOffset() {
        assertThatThrownBy(() -> reader.publish("a=1")).hasMessageContaining("is a mirror of");
        assertThatThrownBy(() -> reader.intent(1, "a=1")).hasMessageContaining("is a mirror of");
        reader.decide(1, List.of());
        reader.decide(2, List.of(0L));

        assertThat(mirror.leader().log().endOffset()).isZero();
    }

    @Test
    void aMirrorIsCompactedAcrossItsOwnTerms() {
        for (int leader = 1; leader <= 3; leader++) {
            mirror.up.values().forEach(node -> node.cleans = false);
            mirror.lead(leader);
            client.publish("a=" + leader);
            copy(source, mirror);
        }
        mirror.up.values().forEach(node -> node.cleans = true);
        mirror.pass(LONG);
        mirror.refill(1);
        mirror.lead(1);

        assertThat(reader.records(1)).containsExactly("3 a=3");
        assertThat(reader.batches(1))
                .extracting(BatchView::leaderEpoch)
                .containsExactly(2, 2, 3, 4);
        assertThat(copy(source, mirror)).isEqualTo("proven");
    }

    @Test
    void aFailOverOfTheSourceMakesNoLagForKafkasConsumers() {
        long end = client.publish("a=1") + 1;
        source.lead(2);
        copy(source, mirror);
        assertThat(new KafkaOffsets(mirror.leader()).highWatermark()).isEqualTo(end);

        mirror.promote();
        assertThat(new KafkaOffsets(mirror.leader()).highWatermark()).isEqualTo(end);
    }

    @Test
    void aFollowerMayHearOfThePromotionLate() {
        copy(source, mirror);
        StreamSpec before = mirror.leader().spec();
        mirror.promote();
        mirror.node(2).partition.configure(before);

        reader.publish("a=1");

        assertThat(mirror.node(2).partition.imports().proof())
                .isEqualTo(mirror.leader().imports().proof());
    }
}
