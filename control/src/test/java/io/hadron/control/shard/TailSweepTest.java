package io.hadron.control.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.HeapPayload;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A log gets four batches a second, and the cache has room for those of a minute. */
class TailSweepTest {
    private static final int BYTES = 512;
    private static final long COST = BYTES + 512;
    private static final int SECOND = (int) (1_000 / TailCache.SWEEP_MS);
    private static final long BUDGET = 60 * SECOND * COST;

    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final TailCache cache = new TailCache(BUDGET, timers::add);
    private final Log log = new Log();

    private final class Log implements Tail.Owner {
        final Tail tail = cache.open();
        long end;
        long settled = Long.MAX_VALUE;
        boolean leads = true;

        Log() {
            tail.ownedBy(this);
        }

        void append(boolean control) {
            var payload = new HeapPayload(ByteBuffer.allocate(BYTES));
            tail.add(new StoredBatch(end, end, control, 0, payload));
            end++;
        }

        long cached() {
            return Math.max(0, end - tail.firstOffset());
        }

        @Override
        public long settledEnd() {
            return settled;
        }

        @Override
        public boolean isLeader() {
            return leads;
        }
    }

    private final class Reader implements Runnable {
        long next;
        long lag;
        int misses;

        @Override
        public void run() {
            long end = log.end - lag;
            if (next < end) {
                int found = log.tail.read(next, end, Integer.MAX_VALUE).size();
                if (found == 0) {
                    log.tail.missed(next);
                    misses++;
                } else {
                    log.tail.followed(next, found);
                }
                next = end;
            }
        }
    }

    private void tick() {
        if (!timers.isEmpty()) {
            timers.remove().run();
        }
    }

    private void play(int seconds, Runnable... others) {
        for (int i = 0; i < seconds * SECOND; i++) {
            log.append(false);
            List.of(others).forEach(Runnable::run);
            tick();
        }
    }

    private void assertSmall() {
        assertThat(log.cached()).isBetween(4L * SECOND, 5L * SECOND);
    }

    @Test
    void passedBatchesLeaveAfterAFewSeconds() {
        Reader reader = new Reader();
        play(20, reader, new Reader(), new Reader());
        assertSmall();
        assertThat(reader.misses).isZero();
    }

    @Test
    void aReaderThatPausesBesideOthersFindsItsBatches() {
        Reader steady = new Reader();
        Reader pausing = new Reader();
        play(10, steady, pausing);
        play(25, steady);
        play(1, steady, pausing);
        assertThat(pausing.misses).isZero();
        assertSmall();
    }

    @Test
    void aReaderThatHasLeftIsForgotten() {
        play(10, new Reader());
        play(31);
        assertSmall();
    }

    @Test
    void aFormerLeaderWaitsForNoReader() {
        play(10, new Reader());
        log.leads = false;
        play(10);
        assertSmall();
    }

    @Test
    void theTailGrowsToMeetAReaderWithASteadyLag() {
        Reader delayed = new Reader();
        delayed.lag = 45 * SECOND;
        play(90, delayed);
        delayed.misses = 0;
        play(120, delayed);
        assertThat(delayed.misses).isZero();
    }

    @Test
    void aReaderOfRecordsThatWereNeverCachedHoldsNothing() {
        log.end = 1_000;
        play(20, () -> log.tail.missed(5));
        assertSmall();
    }

    @Test
    void retriesWithTheDefaultBackOffFindTheirBatch() {
        play(10);
        long failed = log.end;
        for (int delay = 1; delay <= 16; delay *= 2) {
            play(delay);
            assertThat(log.tail.read(failed, log.end, 1)).hasSize(1);
            log.tail.lookedUp(failed);
        }
    }

    @Test
    void aGroupThatSkipsControlBatchesLeavesNoMarkBehind() {
        Reader group = new Reader();
        play(5, group);
        log.append(true);
        group.next++;
        play(10, group);
        assertSmall();
    }

    @Test
    void batchesThatAreNotSettledStayWithinTheBudget() {
        log.leads = false;
        log.settled = 8;
        play(50);
        assertThat(log.tail.firstOffset()).isEqualTo(8);
        play(50);
        assertThat(cache.bytes()).isEqualTo(BUDGET);
    }

    @Test
    void aHeldLogDoesNotHoldOthers() {
        Log stuck = new Log();
        stuck.settled = 0;
        play(20, () -> stuck.append(false));
        assertSmall();
        assertThat(stuck.tail.firstOffset()).isZero();
    }

    @Test
    void afterAnyHistoryAnIdleCacheShrinksAndStopsItsTimer() {
        List<Log> logs = List.of(log, new Log(), new Log());
        Reader reader = new Reader();
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            for (int step = 0; step < 1_000; step++) {
                Log any = logs.get(random.nextInt(logs.size()));
                any.append(random.nextBoolean());
                switch (random.nextInt(200)) {
                    case 0 -> any.tail.close();
                    case 1, 2 -> reader.run();
                    case 3, 4, 5 -> any.settled = any.end;
                    default -> tick();
                }
            }
            logs.forEach(each -> each.settled = Long.MAX_VALUE);
            for (int i = 0; i < 31 * SECOND; i++) {
                tick();
            }
            assertThat(timers).as("seed %d", seed).isEmpty();
            assertThat(cache.bytes())
                    .as("seed %d", seed)
                    .isEqualTo(COST * logs.stream().mapToLong(Log::cached).sum())
                    .isLessThanOrEqualTo(BUDGET / 16);
        }
    }
}
