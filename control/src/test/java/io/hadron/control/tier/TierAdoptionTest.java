package io.hadron.control.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackList;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TierAdoptionTest {
    private static final TierSettings SETTINGS = TierSettings.of(64 << 20, 1 << 20);

    private final JanitorRig rig = new JanitorRig();
    private final PackReads reads =
            new PackReads(
                    rig.bucket,
                    SETTINGS,
                    bytes -> new HeapPayload(ByteBuffer.allocate(bytes)),
                    rig.requests::add,
                    () -> Instant.EPOCH,
                    (_, action) -> rig.timers.add(action));

    @AfterEach
    void close() {
        reads.close();
        rig.run();
    }

    /** Continues a list with packs of one record each. */
    private PackList upload(PackList packs, int count, long term, long first) {
        PackList list = packs;
        for (int i = 0; i < count; i++) {
            ByteBuffer batch = BatchBuilder.single(5, null, new byte[9], List.of());
            batch.putLong(0, list.last() == null ? first : list.last().end());
            PackBuilder builder = new PackBuilder(SETTINGS.sizes());
            builder.add(batch.duplicate());
            PackBuilder.Built built = builder.finish(term, 0, list, first, new byte[0]);
            rig.bucket.files.put(
                    built.ref().name().in(rig.folder),
                    ByteBuffer.allocate((int) built.ref().file().size())
                            .put(batch)
                            .put(built.tail())
                            .array());
            list = built.list();
        }
        return list;
    }

    private static TierRow row(long first, PackList packs) {
        PackRef last = packs.last();
        return new TierRow(
                first,
                last.end(),
                (last.end() - first) * last.extent().bytes(),
                last,
                0,
                0,
                Extent.NO_TIME,
                0);
    }

    private TierAnswer<TierRow> find(TierRow known, long logEnd) {
        List<TierAnswer<TierRow>> answers = new ArrayList<>();
        new TierAdoption(rig.bucket, rig.identity, reads)
                .find(rig.folder, known, 4, pack -> pack.end() <= logEnd, answers::add);
        rig.run();
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }

    @Test
    void theLongestCatalogThatContinuesTheRowAndFitsTheLogWins() {
        PackList root = upload(PackList.EMPTY, 1, 1, 0);
        upload(root, 124, 1, 0);
        PackList known = upload(root, 1, 2, 0);
        PackList lost = upload(known, 120, 2, 1);
        assertThat(find(row(0, known), 500)).isEqualTo(new TierAnswer.Found<>(row(1, lost)));
        assertThat(((TierAnswer.Found<TierRow>) find(row(0, known), 50)).value().tierEnd())
                .isEqualTo(50);
    }

    @Test
    void aLostRowComesBackAndSoDoesOneWhosePacksHaveExpired() {
        PackList known = upload(PackList.EMPTY, 2, 1, 0);
        rig.bucket.files.clear();
        PackList lost = upload(PackList.EMPTY, 3, 1, 3);
        assertThat(find(null, 9)).isEqualTo(new TierAnswer.Found<>(row(3, lost)));
        assertThat(find(row(0, known), 9)).isEqualTo(new TierAnswer.Found<>(row(3, lost)));
    }

    @Test
    void packsThatComeBackReplaceAnAdoptedOrphan() {
        PackList root = upload(PackList.EMPTY, 1, 1, 0);
        PackList orphan = upload(root, 1, 1, 0);
        PackList real = upload(root, 3, 2, 0);
        assertThat(find(row(0, orphan), 9)).isEqualTo(new TierAnswer.Found<>(row(0, real)));
    }

    @Test
    void onlyAnEmptyFolderLetsARowBeginAtTheLowMark() {
        assertThat(find(null, 9)).isEqualTo(new TierAnswer.Found<>(TierRow.startingAt(4)));
        rig.pack(4);
        assertThat(find(null, 9)).isInstanceOf(TierAnswer.Damaged.class);
        rig.bucket.files.clear();
        assertThat(find(null, 9)).isInstanceOf(TierAnswer.Waiting.class);
    }
}
