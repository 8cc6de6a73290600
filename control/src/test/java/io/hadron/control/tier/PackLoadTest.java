package io.hadron.control.tier;

import static io.hadron.control.tier.PackRig.TEAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.core.tier.TieredLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests, time and memory that readers cost. A KiB stands for a MiB. */
class PackLoadTest {
    private final PackRig rig = new PackRig();
    private final PackRig.Partition partition = rig.partition(1);

    @AfterEach
    void nothingLeaks() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {58, 900, 954, 3_000})
    void aSequentialReaderIsFastAndCheap(int valueBytes) {
        partition.fill((1 << 20) / PackRig.batch(valueBytes, 0).limit(), valueBytes);
        readAll();
        assertThat(rig.requests()).isLessThan(300);
        assertThat(1_024 * 1_000 / rig.nowMs).isGreaterThan(75);
        assertThat(rig.mostHeld).isLessThanOrEqualTo(PackRig.CACHE_BYTES);
    }

    @Test
    void smallPacksAreReadAheadToo() {
        partition.packs(200, 4, 58);
        readAll();
        assertThat(rig.requests()).isLessThan(2 * 200 + 20);
        assertThat(100 * 1_000 / rig.nowMs).isGreaterThanOrEqualTo(50);
    }

    @Test
    void manySequentialReadersDoNotEvictWhatOthersAwait() {
        List<PackRig.Partition> all =
                IntStream.range(0, 20)
                        .mapToObj(stream -> rig.partition(stream).fill(128, 442))
                        .toList();
        for (int offset = 0; offset < 128; offset++) {
            for (PackRig.Partition each : all) {
                each.read(offset, 1);
            }
        }
        assertThat(rig.requests()).isLessThanOrEqualTo(20 * 65);
    }

    @Test
    void aColdSeekTakesAtMostEightRequests() {
        partition.packs(1_100, 2, 10);
        partition.first = 41;
        for (long time : List.of(0L, 777L, 2_150L, 2_199L)) {
            rig.reads.clear();
            rig.bucket.requests.clear();
            long offset =
                    rig.<Long>found(
                            then -> rig.reads.offsetForTime(partition.log(), TEAM, time, then));
            assertThat(offset).isEqualTo(Math.max(41, time));
            partition.read(offset, 1);
            rig.pass(10_000);
            assertThat(rig.requests()).isBetween(2, 4);
        }
    }

    @Test
    void aThousandRandomReadersThatKeepTheirBatchesStayWithinTheCache() {
        partition.fill(8_000, 200);
        Map<Long, List<StoredBatch>> held = new TreeMap<>();
        new Random(1)
                .longs(0, 8_000)
                .distinct()
                .limit(1_000)
                .forEach(offset ->
                        partition.keepAsking(TEAM, offset, found -> held.put(offset, found)));
        rig.runUntil(() -> held.size() == 1_000);
        assertThat(rig.requests()).isLessThanOrEqualTo(1_000 + partition.packs.size());
        assertThat(rig.mostHeld).isLessThanOrEqualTo(PackRig.CACHE_BYTES);
        assertThat(rig.allocated)
                .isLessThanOrEqualTo(
                        PackRig.CACHE_BYTES
                                + held.values().stream().mapToLong(StoredBatch::bytes).sum());
        held.forEach(partition::check);
    }

    @Test
    void downloadsOutliveTheirReadersPatienceEvenWithoutACache() {
        try (PackRig slow = new PackRig(PackRig.SCALED, 1)) {
            slow.latencyMs = 4_900;
            PackRig.Partition tiny = slow.partition(1).packs(40, 2, 10);
            List<Long> done = new ArrayList<>();
            for (long offset : List.of(1L, 39L, 71L)) {
                tiny.keepAsking(TEAM, offset, found -> done.add(tiny.check(offset, found)));
            }
            slow.runUntil(() -> done.size() == 3);
            assertThat(slow.requests()).isLessThanOrEqualTo(9);
        }
    }

    @Test
    void teamsShareEqualRequests() {
        partition.fill(4, 10);
        List<Long> done = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            long offset = i % 4;
            partition.keepAsking(
                    new Team("role " + i % 3),
                    offset,
                    found -> done.add(partition.check(offset, found)));
        }
        rig.runUntil(() -> done.size() == 100);
        assertThat(rig.requests()).isEqualTo(2);
    }

    @Test
    void aCrowdDelaysNoOtherTeamOrStream() {
        partition.fill(2_001, 1_000);
        PackRig.Partition other = rig.partition(2).fill(1, 10);
        for (long offset = 0; offset < 2_000; offset += 2) {
            rig.reads.read(partition.log(), TEAM, offset, offset, 1, _ -> {});
        }
        rig.pass(400);
        List<Long> done = new ArrayList<>();
        partition.keepAsking(
                new Team("role shop"), 1_900, found -> done.add(partition.check(1_900, found)));
        other.keepAsking(TEAM, 0, found -> done.add(other.check(0, found)));
        rig.runUntil(() -> done.size() == 2);
        assertThat(rig.nowMs).isLessThanOrEqualTo(400 + 250);
    }

    @Test
    void oneTeamCannotTakeAllPlacesForWaiters() {
        partition.fill(1, 10);
        rig.latencyMs = 500;
        List<TierAnswer<List<StoredBatch>>> answers = new ArrayList<>();
        for (int i = 0; i < Questions.MOST_OPEN; i++) {
            rig.reads.read(partition.log(), new Team("role shop"), 0, 0, 1, answers::add);
        }
        partition.read(0, 1);
        assertThat(answers.getFirst())
                .isEqualTo(
                        new TierAnswer.Waiting<>(
                                "too many reads of role shop wait for the tier", false));
    }

    @Test
    void aBatchAboveTheCacheTravelsAloneAndLeaves() {
        ByteBuffer large = PackRig.batch(3 * PackRig.CACHE_BYTES, 0);
        partition.add(PackRig.batch(10, 0)).add(large).fill(20, 1_000);
        readAll();
        partition.read(1, 1);
        assertThat(rig.mostHeld).isEqualTo(large.limit());
        rig.pass(3_000);
        assertThat(rig.allocated).isLessThanOrEqualTo(PackRig.CACHE_BYTES);
    }

    @Test
    void scrapesLookUpARestingOffsetOnceAndAMovingOneNever() {
        for (int i = 0; i < 100; i++) {
            partition.add(PackRig.batch(100, 1, 2)).gap(1, 0);
        }
        TieredLog log = partition.seal().log();
        assertThat(rig.reads.recordsFromIfKnown(log, 4)).isEmpty();
        rig.pass(1_000);
        partition.read(200, 1);
        rig.reads.clear();
        rig.bucket.requests.clear();
        for (int scrape = 0; scrape < 100; scrape++) {
            assertThat(rig.reads.recordsFromIfKnown(log, 4)).hasValue(197);
            assertThat(rig.reads.recordsFromIfKnown(log, 201)).hasValue(66);
            rig.pass(15_000);
        }
        assertThat(rig.requests()).isZero();
    }

    private void readAll() {
        for (long at = 0; at < partition.end; ) {
            at = partition.read(at, 512);
        }
    }
}
