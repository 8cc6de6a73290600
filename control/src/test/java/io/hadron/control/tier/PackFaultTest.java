package io.hadron.control.tier;

import static io.hadron.control.tier.PackRig.TEAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.tier.Catalog;
import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.PackList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackFaultTest {
    private final PackRig rig = new PackRig();

    /** Each batch is a piece. Packs 15 and 31 end pages. */
    private final PackRig.Partition partition = rig.partition(1).packs(40, 3, 1_000);

    @AfterEach
    void nothingLeaks() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 15, 16, 31, 32, 38, 39})
    void aMissingPackCostsOnlyItsOwnRecordsUntilItIsBack(int pack) {
        byte[] file = rig.bucket.files.remove(partition.file(pack));
        PackDamage damage =
                new PackDamage(partition.file(pack), 3L * pack, 3L * pack + 3, "is missing");
        assertOnlyDamaged(damage);
        PackList list = rig.found(then -> rig.reads.list(partition.log(), then));
        assertThat(
                        list.from(0)
                                .map(PackList.Page::extent)
                                .reduce(Extent::plus)
                                .orElseThrow()
                                .records())
                .isEqualTo(120);

        rig.bucket.files.put(partition.file(pack), file);
        assertThat(partition.verify()).isEmpty();
        rig.pass(2_000);
        partition.read(damage.from(), 1);
    }

    @Test
    void aFlippedBitCostsOnlyItsPiece() {
        rig.bucket.files.get(partition.file(5))[1_500] ^= 1;
        assertOnlyDamaged(
                new PackDamage(partition.file(5), 16, 17, "has a piece that fails its checksum"));
    }

    @Test
    void verificationBypassesTheCacheAndNamesEveryFile() {
        partition.read(3, 1);
        rig.bucket.files.get(partition.file(1))[0] ^= 1;
        rig.bucket.files.compute(
                partition.file(2), (_, file) -> Arrays.copyOf(file, file.length - 1));
        rig.bucket.files.compute(
                partition.file(3), (_, file) -> Arrays.copyOf(file, file.length + 1));
        rig.bucket.files.put(partition.file(4), rig.bucket.files.get(partition.file(5)));
        rig.bucket.files.remove(partition.file(30));
        rig.bucket.files.remove(partition.file(31));
        rig.bucket.files.put(partition.file(39), new byte[0]);
        assertThat(partition.verify())
                .extracting(PackDamage::file)
                .isEqualTo(Stream.of(1, 2, 3, 4, 30, 31, 39).map(partition::file).toList());
    }

    @Test
    void verificationFindsAChangeOfAnyByte() {
        PackRig.Partition small = rig.partition(2).fill(2, 1);
        byte[] file = rig.bucket.files.get(small.file(0));
        for (int at = 0; at < file.length; at++) {
            file[at] ^= 4;
            assertThat(small.verify()).as("byte %d", at).hasSize(1);
            file[at] ^= 4;
        }
    }

    @Test
    void offsetsThatNoCatalogListsAreDamage() {
        partition.first = 99;
        partition.fill(1, 1).first = 0;
        assertThat(partition.tryRead(5)).isInstanceOf(TierAnswer.Damaged.class);
        assertThat(partition.verify())
                .containsExactly(
                        new PackDamage(
                                partition.file(40),
                                0,
                                99,
                                "lists no pack for some earlier records"));
    }

    @Test
    void theCatalogIsReadBackFromTheBucket() {
        partition.read(119, 1);
        rig.bucket.files.remove(partition.file(39));
        assertThat(
                        rig.<Catalog>answer(then ->
                                rig.reads.readBack(
                                        partition.folder, partition.packs.getLast(), then)))
                .isInstanceOf(TierAnswer.Damaged.class);
    }

    @Test
    void anOutageMakesReadersWaitAndSparesTheBucket() {
        rig.latencyMs = 1;
        partition.read(0, 1);
        rig.bucket.outage = "access denied";
        long beganMs = rig.nowMs;
        assertThat(partition.tryRead(50))
                .isEqualTo(new TierAnswer.Waiting<>("access denied", true));
        assertThat(rig.nowMs - beganMs).isEqualTo(200);
        assertThat(rig.<Verified>answer(then -> rig.reads.verify(partition.log(), 0, 1, then)))
                .isInstanceOf(TierAnswer.Waiting.class);

        List<Long> done = new ArrayList<>();
        LongStream.range(10, 110)
                .forEach(offset ->
                        partition.keepAsking(
                                TEAM, offset, found -> done.add(partition.check(offset, found))));
        rig.pass(120_000);
        assertThat(done).isEmpty();
        assertThat(rig.requests()).isLessThan(160);
        assertThat(partition.tryRead(50))
                .isEqualTo(new TierAnswer.Waiting<>("access denied", true));
        rig.bucket.outage = null;
        rig.pass(1_500);
        assertThat(done).hasSize(100);
    }

    @Test
    void aSilentBucketIsReportedAfterTwoSeconds() {
        rig.latencyMs = 60_000;
        assertThat(partition.tryRead(0))
                .isEqualTo(
                        new TierAnswer.Waiting<>(
                                "the download from the tier has not ended yet", false));
        assertThat(rig.nowMs).isEqualTo(2_000);
    }

    @Test
    void aWrongBucketIsNoDamage() {
        rig.bucket.files.clear();
        rig.reads.identifyBy(then -> then.accept("not mounted"));
        assertThat(partition.tryRead(0)).isEqualTo(new TierAnswer.Waiting<>("not mounted", true));
    }

    @Test
    void aLackOfMemoryEmptiesTheCacheAndPasses() {
        partition.read(0, 1);
        rig.outOfMemory = true;
        assertThat(partition.tryRead(50)).isEqualTo(new TierAnswer.Waiting<>("no memory", false));
        assertThat(rig.allocated).isZero();
        rig.outOfMemory = false;
        partition.read(50, 1);
    }

    private void assertOnlyDamaged(PackDamage damage) {
        for (long offset = 0; offset < partition.end; offset++) {
            if (offset >= damage.from() && offset < damage.to()) {
                assertThat(partition.tryRead(offset)).isEqualTo(new TierAnswer.Damaged<>(damage));
            } else {
                partition.read(offset, 1);
            }
        }
        assertThat(partition.verify()).containsExactly(damage);
    }
}
