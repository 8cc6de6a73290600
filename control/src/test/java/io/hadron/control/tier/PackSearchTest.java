package io.hadron.control.tier;

import static io.hadron.control.tier.PackRig.TEAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.tier.Extent;
import io.hadron.core.tier.PackCut;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.PackRetention;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TieredLog;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the answers from catalogs with a plain list of the records. */
class PackSearchTest {
    private static final long NEVER = Long.MAX_VALUE;

    private final PackRig rig =
            new PackRig(new TierSettings.Sizes(900, 250, 1_000, 3, 1_000), 8_000);
    private final PackRig.Partition partition = rig.partition(1);
    private final TreeMap<Long, Long> times = new TreeMap<>();
    private final TreeSet<Long> delayed = new TreeSet<>();

    @AfterEach
    void nothingLeaks() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void answersAgreeWithTheRecords(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 60; round++) {
            for (int left = 1 + random.nextInt(20); left > 0; left--) {
                write(random);
            }
            partition.seal();
            if (random.nextInt(8) == 0) {
                trim(random.nextLong(partition.first, partition.end));
            }
            for (int i = 0; i < 5; i++) {
                compare(random.nextLong(partition.first, partition.end));
            }
        }
        assertThat(partition.verify()).isEmpty();
    }

    @Test
    void aRecordFromTheFutureKeepsLaterPacksOnlyWhileItExists() {
        partition.packs(4, 2, 1).add(PackRig.batch(1, NEVER - 1)).fill(1, 1).packs(10, 2, 1);
        assertThat(retain(NEVER, 21)).isEqualTo(8);
        assertThat(retain(9 * partition.packs.getLast().extent().bytes(), 21)).isEqualTo(20);
        trim(9);
        assertThat(retain(NEVER, 9)).isEqualTo(9);
        assertThat(retain(NEVER, 21)).isEqualTo(20);
    }

    @Test
    void aControlBatchKeepsPacksUnlessItsClockWasWrong() {
        partition.gap(1, 5_000).seal().packs(4, 1, 1).gap(1, 500).seal().packs(4, 1, 1);
        assertThat(retain(NEVER, 100)).isEqualTo(5);
        assertThat(retain(NEVER, 501)).isEqualTo(10);
    }

    @Test
    void theSizeDeletesOnlyPacksThatLieWhollyBeyondIt() {
        long pack = partition.packs(10, 2, 1).packs.getLast().extent().bytes();
        assertThat(retain(NEVER, Long.MIN_VALUE)).isZero();
        assertThat(retain(3 * pack + 1, Long.MIN_VALUE)).isEqualTo(12);
        assertThat(retain(3 * pack, Long.MIN_VALUE)).isEqualTo(14);
        assertThat(retain(-1, Long.MIN_VALUE)).isEqualTo(20);
    }

    @Test
    void ageStopsAtThePackOfANeededRecordAndSizeDoesNot() {
        long pack = partition.packs(10, 2, 1).packs.getLast().extent().bytes();
        assertThat(retain(NEVER, 500, 0)).isZero();
        assertThat(retain(NEVER, 500, 7)).isEqualTo(6);
        assertThat(retain(NEVER, 500, 8)).isEqualTo(8);
        assertThat(retain(NEVER, 500, 20)).isEqualTo(20);
        assertThat(retain(3 * pack, 500, 7)).isEqualTo(14);
    }

    private long retain(long maxBytes, long keptFromMs) {
        return retain(maxBytes, keptFromMs, Long.MAX_VALUE);
    }

    private long retain(long maxBytes, long keptFromMs, long neededFrom) {
        PackRetention retention = new PackRetention(maxBytes, keptFromMs, 1_000, neededFrom);
        PackCut cut = rig.found(then -> rig.reads.retain(partition.log(), retention, then));
        assertThat(retention.keeps(cut, partition.log().newest())).isTrue();
        return cut.first();
    }

    private void write(Random random) {
        long base = partition.end;
        if (random.nextInt(5) == 0) {
            partition.gap(1 + random.nextInt(9), base + 1_000);
            return;
        }
        long[] stamps =
                random.longs(
                                1 + random.nextInt(4),
                                base,
                                base + (random.nextInt(150) == 0 ? 1L << 50 : 60))
                        .toArray();
        for (int i = 0; i < stamps.length; i++) {
            times.put(base + i, stamps[i]);
        }
        ByteBuffer batch = PackRig.batch(random.nextInt(60), stamps);
        if (random.nextInt(40) == 0) {
            delayed.add(base + stamps.length - 1);
            batch = PackRig.withDelayBit(batch);
        }
        partition.add(batch);
    }

    private void trim(long offset) {
        PackCut cut = rig.found(then -> rig.reads.cutAt(partition.log(), TEAM, offset, then));
        assertThat(cut.first()).isEqualTo(partition.batches.floorKey(offset));
        assertThat(cut.before().bytes())
                .isEqualTo(
                        partition.batches.headMap(cut.first()).values().stream()
                                .mapToLong(ByteBuffer::limit)
                                .sum());
        partition.first = cut.first();
        times.headMap(cut.first()).clear();
        rig.bucket.files.headMap(PackName.after(partition.folder, cut.first())).clear();
    }

    private void compare(long offset) {
        TieredLog log = partition.log();
        long timeMs = offset + 50;
        assertThat(rig.<Long>found(then -> rig.reads.recordsFrom(log, TEAM, offset, then)))
                .isEqualTo(times.tailMap(offset).size());
        assertThat(rig.<Long>found(then -> rig.reads.offsetForTime(log, TEAM, timeMs, then)))
                .isEqualTo(
                        times.keySet().stream()
                                .filter(at -> times.get(at) >= timeMs)
                                .findFirst()
                                .orElse(log.end()));

        Optional<Extent> piece = rig.found(then -> rig.reads.nextDelayed(log, TEAM, offset, then));
        assertThat(
                        delayed.subSet(
                                offset,
                                Math.max(offset, piece.map(Extent::base).orElse(log.end()))))
                .isEmpty();
        piece.ifPresent(
                found -> assertThat(delayed.subSet(found.base(), found.end())).isNotEmpty());
        long next = partition.read(offset, 200);
        assertThat(rig.reads.recordsFromIfKnown(log, next)).hasValue(times.tailMap(next).size());
    }
}
