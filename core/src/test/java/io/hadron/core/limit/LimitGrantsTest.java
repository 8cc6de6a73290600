package io.hadron.core.limit;

import static io.hadron.core.limit.LimitedPartitions.LOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.StartLimit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LimitGrantsTest {
    private static StartLimit limit(int rate, int inFlight) {
        return new StartLimit(rate, StartLimit.SECOND, inFlight);
    }

    private static LimitedPartitions busy(int partitions, StartLimit limit) {
        LimitedPartitions all = new LimitedPartitions(partitions, limit);
        IntStream.range(0, partitions).forEach(index -> all.add(index, 10_000));
        return all;
    }

    private static LimitAsk wants(long granterTerm, long number, int wanted) {
        return new LimitAsk(granterTerm, number, 0, wanted, 0, 0, 0);
    }

    private static List<Long> granted(List<LimitGrant> grants) {
        return grants.stream().map(LimitGrant::granted).toList();
    }

    @Test
    void oneBusyPartitionOfTwelveGetsTheWholeRate() {
        LimitedPartitions all = new LimitedPartitions(12, limit(100, 0));
        all.add(7, 10_000);
        all.run(5_000);
        assertThat(all.starts).hasSizeBetween(495, 501);
        assertThat(all.mostStartsIn(100)).isLessThanOrEqualTo(11);
    }

    @Test
    void aRateBelowTheNumberOfPartitionsGoesRound() {
        LimitedPartitions all = busy(12, new StartLimit(6, Duration.ofSeconds(2), 0));
        all.run(7_900);
        assertThat(IntStream.range(0, 12).mapToLong(all::startsOf)).containsOnly(2L);
    }

    @Test
    void oneTaskInFlightGoesRound() {
        LimitedPartitions all = busy(12, limit(0, 1));
        all.run(1_000);
        assertThat(all.mostInFlight).isOne();
        assertThat(IntStream.range(0, 12).mapToLong(all::startsOf)).containsOnly(7L);
    }

    @Test
    void anIdleTimeSavesNoBurst() {
        LimitedPartitions all = new LimitedPartitions(2, limit(100, 0));
        all.run(5_000);
        all.add(1, 1_000);
        all.run(100);
        assertThat(all.starts).hasSizeBetween(10, 16);
    }

    @Test
    void aLowerLimitWaitsForTheWorkInFlight() {
        LimitedPartitions all = busy(3, limit(0, 9));
        all.workMs = _ -> 1_000;
        all.run(500);
        assertThat(all.starts).hasSize(9);
        all.limit = limit(0, 2);
        all.run(1_000);
        assertThat(all.starts).hasSize(11);
    }

    @Test
    void aNewGranterWaitsForTheOldPermitsOfASilentPartition() {
        LimitGranter granter = new LimitGranter(2, 1_000);
        granter.asked(0, 1, wants(2, 1, 5), 1_000);
        assertThat(granted(granter.run(limit(0, 3), 2, 1_000))).containsExactly(0L);
        long endMs = granter.nextMs();
        assertThat(endMs).isGreaterThan(1_000 + LimitShare.VALID_MS);
        granter.asked(0, 1, wants(2, 2, 5), endMs - 1);
        assertThat(granted(granter.run(limit(0, 3), 2, endMs - 1))).containsExactly(0L);
        assertThat(granted(granter.run(limit(0, 3), 2, endMs))).containsExactly(3L);
    }

    @Test
    void aNewGranterCountsTheWorkThatTheOldOneAllowed() {
        LimitedPartitions all = busy(3, limit(0, 4));
        all.workMs = _ -> 3_000;
        all.run(100);
        all.failOver(partition -> 150 * partition);
        all.run(2_800);
        assertThat(all.starts).hasSize(4);
        all.run(200);
        assertThat(all.starts).hasSize(8);
    }

    @Test
    void outdatedAsksAreIgnored() {
        LimitGranter granter = new LimitGranter(2, 0);
        granter.asked(0, 5, wants(2, 7, 0), 0);
        assertThat(granted(granter.run(limit(0, 3), 1, 0))).containsExactly(0L);
        granter.asked(0, 5, wants(2, 6, 9), 1);
        granter.asked(0, 4, wants(2, 8, 9), 1);
        granter.asked(0, 5, wants(1, 8, 9), 1);
        assertThat(granter.run(limit(0, 3), 1, 1)).isEmpty();
        granter.asked(0, 6, wants(2, 1, 9), 2);
        assertThat(granted(granter.run(limit(0, 3), 1, 2))).containsExactly(3L);
    }

    @Test
    void aRepeatedGrantCountsOnceAndALateOneGoesBack() {
        LimitShare share = new LimitShare();
        share.need(5, 0);
        long number = Objects.requireNonNull(share.ask(1, 0)).number();
        share.granted(new LimitGrant(0, 1, 1, number, 0, 2), 1);
        share.granted(new LimitGrant(0, 1, 1, number, 0, 2), 2);
        assertThat(share.permits()).isEqualTo(2);
        share.use(2);
        share.granted(new LimitGrant(0, 1, 1, number, 0, 5), LimitShare.VALID_MS);
        assertThat(share.permits()).isZero();
        assertThat(share.ask(1, LimitShare.VALID_MS))
                .extracting(LimitAsk::received, LimitAsk::returned)
                .containsExactly(5L, 3L);
    }

    @Test
    void withoutGrantsNothingStartsAndTheShareSaysSo() {
        LimitedPartitions all = busy(1, limit(100, 0));
        all.askDelay = _ -> LOST;
        all.run(3_000);
        assertThat(all.starts).isEmpty();
        assertThat(all.share(0).isUnanswered(all.nowMs)).isTrue();
        all.askDelay = _ -> 1;
        all.run(300);
        assertThat(all.starts).isNotEmpty();
        assertThat(all.share(0).isUnanswered(all.nowMs)).isFalse();
    }

    @Test
    void lostGrantsDoNotPileUpToABurst() {
        LimitedPartitions all = busy(2, limit(100, 0));
        all.grantDelay = partition -> partition == 1 ? LOST : 1;
        all.run(8_000);
        assertThat(all.startsOf(0)).as("starts of the healthy partition").isGreaterThan(750);
        all.grantDelay = _ -> 1;
        all.run(2_000);
        assertThat(all.mostStartsIn(1_000)).isLessThanOrEqualTo(106);
    }

    @Test
    void aSilentPartitionKeepsItsPlacesForTenSeconds() {
        LimitedPartitions all = new LimitedPartitions(2, limit(0, 1));
        all.workMs = _ -> 60_000;
        all.add(1, 1);
        all.run(100);
        all.askDelay = partition -> partition == 1 ? LOST : 1;
        all.add(0, 1);
        all.run(9_800);
        assertThat(all.startsOf(0)).isZero();
        all.run(400);
        assertThat(all.startsOf(0)).isOne();
    }

    @Test
    void theLimitsHoldWithLostAndLateMessagesAndAllWorkEnds() {
        for (int seed = 0; seed < Integer.getInteger("hadron.limit.seeds", 30); seed++) {
            Random random = new Random(seed);
            int partitions = 1 + random.nextInt(12);
            int rate = List.of(0, 3, 20, 100).get(random.nextInt(4));
            int inFlight = rate > 0 && random.nextBoolean() ? 0 : 1 + random.nextInt(20);
            LimitedPartitions all = new LimitedPartitions(partitions, limit(rate, inFlight));
            all.workMs = _ -> 1 + random.nextInt(200);
            for (int phase = 0; phase < 8; phase++) {
                all.add(random.nextInt(partitions), random.nextInt(Math.max(rate, 10) * 4));
                disturb(all, random);
            }
            all.askDelay = all.grantDelay = _ -> 1;
            for (int i = 0; i < 600 && all.waiting() > 0; i++) {
                all.run(1_000);
            }
            String name = "seed " + seed + ", " + all.limit.text();
            assertThat(all.waiting()).as(name).isZero();
            if (inFlight > 0) {
                assertThat(all.mostInFlight).as(name).isLessThanOrEqualTo(inFlight);
            }
            if (rate > 0) {
                // A partition may start late what it was granted within 0.7 s, and each
                // granter begins with a token.
                assertThat(all.mostStartsIn(4_000))
                        .as(name)
                        .isLessThanOrEqualTo(4 * rate + rate * 3 / 4 + 4);
            }
        }
    }

    private static void disturb(LimitedPartitions all, Random random) {
        if (random.nextInt(4) == 0) {
            // A new granter counts only the work of partitions that reach it within its wait.
            all.askDelay = _ -> random.nextInt(100);
            all.failOver(_ -> random.nextInt(400));
            all.run(1_000);
        }
        int lostAsks = 25 * random.nextInt(4);
        int lostGrants = 25 * random.nextInt(5);
        int delay = List.of(2, 50, 900).get(random.nextInt(3));
        all.askDelay = _ -> random.nextInt(100) < lostAsks ? LOST : random.nextInt(delay);
        all.grantDelay = _ -> random.nextInt(100) < lostGrants ? LOST : random.nextInt(delay);
        all.run(500 + random.nextInt(2_000));
    }
}
