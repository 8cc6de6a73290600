package io.hadron.server.shard;

import static io.hadron.fixtures.time.Patience.await;
import static io.hadron.server.shard.RestingShards.awaitRest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.server.network.SendRound;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStores;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Turns on the shard's own thread, and on those of others while that one rests. */
@Timeout(60)
class ShardTest {
    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final ShardThread shard =
            new ShardThread(
                    "the shard",
                    MemoryStores.fresh(new MemoryDisk(), defects::add),
                    1 << 20,
                    defects::add);

    @BeforeEach
    void start() {
        shard.start();
        awaitRest(shard);
    }

    @AfterEach
    void stop() throws InterruptedException {
        shard.close();
    }

    private static String thread() {
        return Thread.currentThread().getName();
    }

    @Test
    void aShortTaskRunsWhereItComesFromWhileTheShardRests() {
        List<String> steps = new ArrayList<>();
        shard.executeHere(() -> {
            shard.checkThread();
            shard.atTurnEnd(() -> steps.add("end of turn"));
            steps.add(thread());
        });
        assertThat(steps).containsExactly(thread(), "end of turn");
        assertThatThrownBy(shard::checkThread).hasMessageContaining("the shard");
        assertThat(defects).isEmpty();
    }

    @Test
    void theShortTasksOfAGatheringRoundAreOneTurn() {
        // A round stops gathering when this thread has lost its processor for a while.
        await().until(() -> {
            List<String> steps = new CopyOnWriteArrayList<>();
            awaitRest(shard);
            try (var _ = SendRound.openGathering()) {
                shard.executeHere(() -> shard.atTurnEnd(() -> steps.add("end")));
                shard.executeHere(() -> steps.add(thread()));
            }
            return steps.equals(List.of(thread(), "end"));
        });
    }

    @Test
    void aLongTaskKeepsItsPlaceAndItsThreadAmongGatheredOnes() {
        List<String> steps = new CopyOnWriteArrayList<>();
        try (var _ = SendRound.openGathering()) {
            shard.executeHere(() -> {
                steps.add("first");
                shard.execute(() -> steps.add("posted on " + thread()));
            });
            shard.executeHere(() -> steps.add("second"));
        }
        await().until(() -> steps.size() == 3);
        try (var _ = SendRound.openGathering()) {
            shard.executeHere(() -> steps.add("third"));
            shard.execute(() -> steps.add("long on " + thread()));
            shard.executeHere(() -> steps.add("last"));
        }

        await().until(() -> steps.size() == 6);
        assertThat(steps)
                .containsSubsequence("first", "second", "third", "long on the shard", "last")
                .contains("posted on the shard");
    }

    @Test
    void aRoundWithTooManyTasksWakesTheShardBeforeItsEnd() {
        List<Integer> steps = new CopyOnWriteArrayList<>();
        try (var _ = SendRound.openGathering()) {
            for (int i = 0; i <= SendRound.MOST_TASKS; i++) {
                int number = i;
                shard.executeHere(() -> steps.add(number));
            }
            await().until(() -> steps.size() > SendRound.MOST_TASKS);
        }
        assertThat(steps).isSorted();
    }

    @Test
    void itWaitsBehindWhatTheShardIsAt() throws Exception {
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch gate = new CountDownLatch(1);
        List<String> steps = new CopyOnWriteArrayList<>();
        shard.execute(() -> {
            inside.countDown();
            try {
                gate.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            steps.add("first");
        });
        inside.await();
        shard.executeHere(() -> steps.add(thread()));
        assertThat(steps).isEmpty();
        gate.countDown();
        awaitRest(shard);
        assertThat(steps).containsExactly("first", "the shard");
    }

    @Test
    void whatIsPostedDuringSuchATurnIsRunByTheShard() throws Exception {
        CompletableFuture<String> posted = new CompletableFuture<>();
        shard.executeHere(() -> shard.execute(() -> posted.complete(thread())));
        assertThat(posted.get(30, TimeUnit.SECONDS)).isEqualTo("the shard");
    }

    @Test
    void cancelledTimersDoNotWakeTheShard() throws Exception {
        int cancelled = 100;
        CompletableFuture<Long> actions = new CompletableFuture<>();

        shard.execute(() -> {
            for (int ms = 1; ms <= cancelled; ms++) {
                shard.schedule(1_000 + ms, () -> {}).cancel();
            }
            long before = shard.progress();
            shard.schedule(1_001 + cancelled, () -> actions.complete(shard.progress() - before));
        });

        assertThat(actions.get(30, TimeUnit.SECONDS)).isLessThan(cancelled);
    }

    @Test
    void aTimerSetDuringSuchATurnIsNotOverslept() throws Exception {
        shard.execute(() -> shard.schedule(3_600_000, () -> {}));
        awaitRest(shard);
        CompletableFuture<String> rung = new CompletableFuture<>();
        shard.executeHere(() -> shard.schedule(5, () -> rung.complete(thread())));
        assertThat(rung.get(30, TimeUnit.SECONDS)).isEqualTo("the shard");
    }

    @Test
    void aDefectInSuchATurnStopsTheShard() {
        IllegalStateException defect = new IllegalStateException("broken");
        shard.executeHere(() -> {
            throw defect;
        });
        assertThat(defects).containsExactly(defect);
        List<String> steps = new CopyOnWriteArrayList<>();
        shard.executeHere(() -> steps.add("after the defect"));
        await().until(() -> !shard.thread().isAlive());
        assertThat(steps).isEmpty();
    }

    /** Counts without any lock: were two turns ever to meet, steps would be lost. */
    @Test
    void turnsNeverMeetAndNoneIsForgotten() throws Exception {
        int threads = 4;
        int each = 50_000;
        long[] count = {0};
        long[] rung = {0};
        CountDownLatch done = new CountDownLatch(threads * each);
        List<Thread> callers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            boolean here = i % 2 == 0;
            callers.add(
                    Thread.ofPlatform()
                            .start(() -> {
                                for (int n = 0; n < each; n++) {
                                    Runnable task =
                                            () -> {
                                                count[0]++;
                                                if (count[0] % 100 == 0) {
                                                    shard.schedule(1, () -> rung[0]++);
                                                }
                                                done.countDown();
                                            };
                                    if (here && n % 3 == 0) {
                                        try (var _ = SendRound.openGathering()) {
                                            shard.executeHere(task);
                                        }
                                    } else if (here) {
                                        shard.executeHere(task);
                                    } else {
                                        shard.execute(task);
                                    }
                                    if (n % 64 == 0) {
                                        LockSupport.parkNanos(1); // the shard gets to rest
                                    }
                                }
                            }));
        }
        for (Thread caller : callers) {
            caller.join();
        }
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        await().untilAsserted(() ->
                assertThat(
                                CompletableFuture.supplyAsync(() -> rung[0], shard)
                                        .get(30, TimeUnit.SECONDS))
                        .isEqualTo((long) threads * each / 100));
        assertThat(count[0]).isEqualTo((long) threads * each);
        assertThat(defects).isEmpty();
    }
}
