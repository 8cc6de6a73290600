package io.hadron.control.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.tier.Catalog;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackList;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.Piece;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.RecordBatchLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackFormatTest {
    private final PackRig rig =
            new PackRig(new TierSettings.Sizes(900, 100, 1_000, 2, 1_000), 8_000);
    private final PackRig.Partition partition =
            rig.partition(1)
                    .packs(3, 1, 1)
                    .add(PackRig.withDelayBit(PackRig.batch(5, 1_700_000_000_000L, 7)))
                    .gap(4, 9)
                    .fill(1, 3);
    private final PackRef newest = partition.packs.getLast();

    /** The file was written at feature level 18, and must never be replaced. */
    @Test
    void aStoredPackStaysReadable() throws IOException {
        byte[] file;
        try (var in = PackFormatTest.class.getResourceAsStream("format-1.pack")) {
            file = in.readAllBytes();
        }
        assertThat(rig.bucket.files.put(partition.file(3), file)).isEqualTo(file);
        Catalog.Stored stored =
                rig.found(then ->
                        rig.reads.inspect(partition.folder, newest.name(), file.length, then));
        assertThat(stored.ref()).isEqualTo(newest);
        assertThat(stored.catalog().origins()).isEqualTo(ByteBuffer.wrap(new byte[] {7, 8}));
        assertThat(partition.verify()).isEmpty();
    }

    @Test
    void aStoredReferenceStaysReadable() throws IOException {
        try (var in = PackFormatTest.class.getResourceAsStream("format-1.ref")) {
            assertThat(PackRef.decode(in.readAllBytes())).isEqualTo(newest);
        }
    }

    @Test
    void aRenamedOrEmptyFileIsNotAdopted() {
        PackName other = new PackName(newest.end(), 4, 1);
        for (byte[] file :
                List.of(rig.bucket.files.get(partition.file(3)), new byte[0], new byte[500])) {
            rig.bucket.files.put(other.in(partition.folder), file);
            assertThat(
                            rig.<Catalog.Stored>answer(then ->
                                    rig.reads.inspect(partition.folder, other, file.length, then)))
                    .isInstanceOf(TierAnswer.Damaged.class);
        }
    }

    @Test
    void aPieceWithARightChecksumMustStillFitItsCatalog() {
        Extent extent = partition.packs.getFirst().extent();
        for (int field :
                List.of(
                        RecordBatchLayout.BASE_OFFSET,
                        RecordBatchLayout.LENGTH,
                        RecordBatchLayout.LAST_OFFSET_DELTA,
                        RecordBatchLayout.RECORD_COUNT)) {
            for (int value : List.of(-1, 2, Integer.MAX_VALUE, Integer.MIN_VALUE)) {
                ByteBuffer bytes = PackRig.batch(1, 0).putInt(field, value);
                assertThat(
                                PieceBatches.problem(
                                        new Piece(0, extent, PieceBatches.checksum(bytes)),
                                        bytes,
                                        0))
                        .isNotNull();
            }
        }
    }

    @Test
    void theBuilderRefusesDamageAndHoles() {
        PackBuilder first = builderOf(PackRig.batch(1, 0));
        assertThatThrownBy(() -> first.add(partition.batches.get(2L)))
                .hasMessage("offset 2 instead of 1");
        assertThatThrownBy(() -> builderOf(PackRig.batch(9, 0).put(70, (byte) 1)))
                .hasMessageContaining("fails its checksum");
        assertThatThrownBy(() -> first.finish(1, 1, PackList.EMPTY.plus(newest), 0, new byte[0]))
                .hasMessageContaining("does not continue");
    }

    private static PackBuilder builderOf(ByteBuffer batch) {
        PackBuilder builder = new PackBuilder(PackRig.SCALED);
        builder.add(batch);
        return builder;
    }
}
