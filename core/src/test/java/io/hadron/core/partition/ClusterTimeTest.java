package io.hadron.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClusterTimeTest {
    private static final long HOUR = 3_600_000;
    private static final long WRONG = 40 * 24 * HOUR;
    private static final long[] ERRORS = {WRONG, -WRONG, 5_000, -5_000};

    /** The right time is the steady clock too, so a right result is 0 ahead. */
    private long now = 500 * WRONG;

    /** Passes the errors of this node's clock and of the connected ones, once a second. */
    private void pass(ClusterTime time, int seconds, int members, long... errors) {
        for (int second = 0; second < seconds; second++) {
            now += 1_000;
            time.sees(now + errors[0], now, members);
            for (int other = 1; other < errors.length; other++) {
                time.heard(new NodeId(other), now + errors[other], 0, now);
                time.sees(now + errors[0], now, members);
            }
        }
    }

    private ClusterTime running() {
        ClusterTime time = new ClusterTime(0, now, now);
        time.settle(1);
        return time;
    }

    @Test
    void oneWrongClockAtATimeNeverMovesTheTime() {
        for (long seed = 1; seed <= 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int members = random.nextInt(2, 6);
            int connected = random.nextInt(1, members + 1);
            ClusterTime time = running();
            for (int step = 0; step < 30; step++) {
                long[] errors = new long[connected];
                errors[random.nextInt(connected)] = ERRORS[random.nextInt(ERRORS.length)];
                for (int left = random.nextInt(1, 7); left > 0; left--) {
                    pass(time, 1, members, errors);
                    assertThat(time.aheadMs()).as("seed %d", seed).isZero();
                }
            }
        }
    }

    @Test
    void theTimeFollowsAMajorityInBothDirections() {
        for (long error : ERRORS) {
            ClusterTime time = running();
            pass(time, 1, 3, 0, 0, 0);
            pass(time, 5, 3, 0, error, error);
            assertThat(time.aheadMs()).isEqualTo(error);
            pass(time, 5, 3, 0, 0, error);
            assertThat(time.aheadMs()).isZero();
        }
    }

    @Test
    void readingsThatHaveWaitedForAPausedProcessAreNoMajority() {
        ClusterTime time = running();
        pass(time, 5, 3, 0, 0, 0);
        now += HOUR;
        pass(time, 1, 3, 0, -HOUR, -HOUR);
        time.lost(new NodeId(1));
        time.lost(new NodeId(2));
        pass(time, 9, 3, 0);
        assertThat(time.aheadMs()).isZero();
    }

    @Test
    void aStartingNodeTakesTheTimeOfARunningOneWhoseClockIsWrongToo() {
        for (long error : ERRORS) {
            ClusterTime time = new ClusterTime(0, now + error, now);
            time.heard(new NodeId(1), now - error, now, now);
            time.sees(now + error, now, 2);
            assertThat(time.isSettled()).isTrue();
            assertThat(time.aheadMs()).isZero();
        }
    }

    @Test
    void nodesThatStartTogetherWaitForTwoClocksThatAgree() {
        for (long error : ERRORS) {
            ClusterTime time = new ClusterTime(0, now + error, now);
            pass(time, 9, 3, error, 0);
            assertThat(time.isSettled()).isFalse();
            pass(time, 1, 3, error, 0, 0);
            assertThat(time.isSettled()).isTrue();
            assertThat(time.aheadMs()).isZero();
        }
    }

    @Test
    void twoNodesThatStartInDisagreementBothChooseTheRightClock() {
        for (long[] errors : new long[][] {{WRONG, 0}, {0, WRONG}, {-WRONG, 0}, {0, -WRONG}}) {
            ClusterTime time = new ClusterTime(now - HOUR, now + errors[0], now);
            pass(time, 5, 2, errors);
            time.settle(2);
            pass(time, 5, 2, errors);
            assertThat(time.aheadMs()).isZero();
        }
    }

    @Test
    void aWrongClockThatHasWaitedInVainDoesNotMisleadTheNextNode() {
        for (long error : new long[] {WRONG, -WRONG}) {
            ClusterTime first = new ClusterTime(now - HOUR, now + error, now);
            pass(first, 5, 3, error);
            first.settle(3);
            assertThat(first.isConfirmed()).isFalse();

            pass(first, 1, 3, error, 0);
            assertThat(first.isConfirmed()).isTrue();
            assertThat(first.aheadMs()).isZero();
        }
    }

    @Test
    void aGuessGivesWayToTheTimeOfARunningNode() {
        ClusterTime time = new ClusterTime(0, now - WRONG, now);
        time.settle(3);
        time.heard(new NodeId(1), now, now, now);
        assertThat(time.aheadMs()).isZero();
    }

    @Test
    void aFirstReadingThatComesLateDoesNotOutvoteARightClock() {
        ClusterTime time = new ClusterTime(0, now, now);
        time.heard(new NodeId(1), now - 1_500, now - 1_500, now);
        time.sees(now, now, 3);
        assertThat(time.aheadMs()).isZero();
    }

    @Test
    void aNodeThatWakesFromASuspendCatchesUpWithOneOtherClock() {
        ClusterTime time = running();
        pass(time, 5, 3, 0, 0);
        pass(time, 5, 3, HOUR, HOUR);
        assertThat(time.aheadMs()).isEqualTo(HOUR);
    }

    @Test
    void anOutvotedNodeWhoseSteadyClockDriftsKeepsUpWithTheOthers() {
        for (long driftMs : new long[] {100, -100}) {
            ClusterTime time = running();
            for (long sumMs = 0; Math.abs(sumMs) < 60_000; sumMs += driftMs) {
                pass(time, 1, 3, WRONG, sumMs, sumMs);
                assertThat(Math.abs(time.aheadMs() - sumMs))
                        .isLessThanOrEqualTo(ClusterTime.TOLERANCE_MS);
            }
        }
    }

    @Test
    void theFirstNodeOfAClusterIsOutvotedAsSoonAsTwoHaveJoined() {
        ClusterTime time = new ClusterTime(0, now - WRONG, now);
        time.settle(1);
        pass(time, 1, 3, -WRONG, 0, 0);
        assertThat(time.aheadMs()).isZero();
    }

    @Test
    void aLastNodeFollowsTheJumpsOfItsClockButNotAnErrorThatItKnows() {
        ClusterTime time = running();
        pass(time, 5, 2, WRONG, 0);
        time.lost(new NodeId(1));
        pass(time, 5, 1, WRONG);
        assertThat(time.aheadMs()).isZero();
        pass(time, 1, 1, HOUR);
        assertThat(time.aheadMs()).isEqualTo(HOUR);
    }
}
