package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.control.fetch.FetchReadAhead;
import io.hadron.control.fetch.FetchWatch;
import io.hadron.control.fetch.MultiPartitionFetch;
import io.hadron.control.fetch.PartitionFetchResult;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.Failure;
import io.hadron.storage.StorageLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedFetchTest extends OnePartition {
    private static final int FOR_LONG = 60_000;

    /** A fetch that names the partition several times. */
    private static final class Fetching implements Reply<PartitionFetchResult> {
        final List<Payload> batches = new CopyOnWriteArrayList<>();
        final List<Failure> failures = new CopyOnWriteArrayList<>();
        final AtomicInteger ends = new AtomicInteger();
        final List<Long> offsets = new CopyOnWriteArrayList<>();
        final MultiPartitionFetch fetch;

        Fetching(PartitionBench bench, int minBytes, int maxBytes, int times) {
            this(
                    bench,
                    minBytes,
                    maxBytes,
                    times,
                    new FetchReadAhead(new ReadMemory(0), new Shares(0), () -> Team.UNLIMITED),
                    0);
        }

        Fetching(
                PartitionBench bench,
                int minBytes,
                int maxBytes,
                int times,
                FetchReadAhead ahead,
                long offset) {
            fetch =
                    new MultiPartitionFetch(
                            new MultiPartitionFetch.Limits(minBytes, maxBytes, FOR_LONG, false),
                            ahead,
                            ends::incrementAndGet);
            for (int i = 0; i < times; i++) {
                fetch.add(
                        bench.partition,
                        new MultiPartitionFetch.Wanted(
                                PartitionBench.STREAM_GROUP,
                                KafkaOffsets.ANY_TERM,
                                offset,
                                1 << 20),
                        this);
            }
            fetch.start();
        }

        @Override
        public void answer(PartitionFetchResult value, List<Payload> found) {
            batches.addAll(found);
            found.forEach(it -> offsets.add(BatchView.of(it.bytes(), 0).baseOffset()));
        }

        @Override
        public void fail(Failure failure) {
            failures.add(failure);
        }

        List<Payload> await(PartitionBench bench) {
            bench.until(() -> ends.get() == 1);
            batches.forEach(Payload::release);
            return batches;
        }
    }

    private static void append(PartitionBench bench, int sequence) {
        PartitionBench.Fate fate = bench.produce(1, 1_000, AckLevel.MAJORITY, sequence);
        bench.until(() -> fate.acks.get() == 1);
    }

    @Test
    void aReaderOfTheDiskIsReadAheadAndMayJumpOrLeave() throws InterruptedException {
        ReadMemory memory = new ReadMemory(5_000);
        FetchReadAhead ahead = new FetchReadAhead(memory, new Shares(0), () -> Team.UNLIMITED);
        try (var bench = new PartitionBench(disk, groups, 1, StorageLimits.DEFAULT, 0)) {
            for (int i = 0; i < 30; i++) {
                append(bench, i);
            }
            boolean wasAhead = false;
            for (long offset : List.of(1L, 5L, 9L, 13L, 2L, 6L, 10L, 14L, 18L)) {
                Fetching next = new Fetching(bench, 1, 5_000, 1, ahead, offset);
                assertThat(next.await(bench)).hasSize(4);
                assertThat(next.offsets)
                        .containsExactly(offset, offset + 1, offset + 2, offset + 3);
                wasAhead |= !isFree(memory);
            }
            assertThat(wasAhead).isTrue();
            bench.until(() -> isFree(memory));
        }
    }

    private static boolean isFree(ReadMemory memory) {
        boolean free = memory.tryTake(1);
        memory.giveBack(free ? 1 : 0);
        return free;
    }

    @Test
    void aReaderWaitsAtAnOffsetThatIsNotCommittedYet() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            bench.produce(1, 10, AckLevel.WRITE, 0);
            bench.produce(1, 10, AckLevel.WRITE, 1);
            Fetching early =
                    new Fetching(
                            bench,
                            1,
                            1 << 20,
                            1,
                            new FetchReadAhead(
                                    new ReadMemory(0), new Shares(0), () -> Team.UNLIMITED),
                            2);
            assertThat(bench.ask(bench.partition.log()::committedEnd)).isEqualTo(1);

            assertThat(early.await(bench)).hasSize(1);
            assertThat(early.offsets).containsExactly(2L);
        }
    }

    @Test
    void anIdlePartitionRestsInTheWatchUntilItChanges() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            FetchWatch watch = new FetchWatch();
            assertThat(answersWith(watch, bench, 1)).containsExactly(0);
            // The start of a term wakes its readers at the end of its turn.
            await().atMost(Duration.ofMinutes(1)).until(() -> answersWith(watch, bench).isEmpty());
            assertThat(watch.holds(PartitionBench.STREAM_GROUP)).isTrue();

            bench.lead(2);
            assertThat(answersWith(watch, bench)).as("a new term").containsExactly(0);
            await().atMost(Duration.ofMinutes(1)).until(() -> answersWith(watch, bench).isEmpty());

            append(bench, 0);
            assertThat(answersWith(watch, bench)).containsExactly(1);
            assertThat(watch.holds(PartitionBench.STREAM_GROUP)).isFalse();
        }
    }

    @Test
    void aDroppedPartitionAndAClosedWatchLeaveNoReaderBehind() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            FetchWatch watch = new FetchWatch();
            for (Runnable end :
                    List.<Runnable>of(
                            () -> watch.drop(PartitionBench.STREAM_GROUP), watch::close)) {
                assertThat(answersWith(watch, bench, 1)).containsExactly(0);
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> answersWith(watch, bench).isEmpty());
                assertThat(bench.ask(bench.partition.dormancy()::isQuiet)).isFalse();
                end.run();
                bench.until(bench.partition.dormancy()::isQuiet);
            }
        }
    }

    /** Fetches without a wait. Returns the number of batches of each answer. */
    private static List<Integer> answersWith(
            FetchWatch watch, PartitionBench bench, long... offsets) {
        List<Integer> answers = new CopyOnWriteArrayList<>();
        Reply<PartitionFetchResult> reply =
                new Reply<>() {
                    @Override
                    public void answer(PartitionFetchResult value, List<Payload> found) {
                        answers.add(found.size());
                        found.forEach(Payload::release);
                    }

                    @Override
                    public void fail(Failure failure) {
                        answers.add(-1);
                    }
                };
        AtomicInteger ends = new AtomicInteger();
        var fetch =
                new MultiPartitionFetch(
                        new MultiPartitionFetch.Limits(0, 1 << 20, 0, false),
                        new FetchReadAhead(new ReadMemory(0), new Shares(0), () -> Team.UNLIMITED),
                        new MultiPartitionFetch.Watching(watch, _ -> reply),
                        ends::incrementAndGet);
        for (long offset : offsets) {
            fetch.add(
                    bench.partition,
                    new MultiPartitionFetch.Wanted(
                            PartitionBench.STREAM_GROUP, KafkaOffsets.ANY_TERM, offset, 1 << 20),
                    reply);
        }
        fetch.start();
        bench.until(() -> ends.get() == 1);
        return answers;
    }

    @Test
    void theMinimumEndsTheWait() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            Fetching waiting = new Fetching(bench, 2_000, 1 << 20, 1);
            append(bench, 0);
            assertThat(waiting.ends).hasValue(0);
            append(bench, 1);
            assertThat(waiting.await(bench)).hasSize(2);
        }
    }

    @Test
    void aSpentBudgetOrTheCallerEndsTheWaitAndNoReferenceIsLeft() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            append(bench, 0);
            append(bench, 1);
            assertThat(new Fetching(bench, 3_500, 3_500, 3).await(bench)).hasSize(3);

            Fetching hurried = new Fetching(bench, 1 << 20, 1 << 20, 1);
            hurried.fetch.finish();
            assertThat(hurried.await(bench))
                    .extracting(it -> ((CountedPayload) it).references())
                    .as("the references of the tail")
                    .containsExactly(1, 1);
        }
    }

    @Test
    void theEndOfTheTermFailsAWaitingFetchAndFreesItsBatches() throws InterruptedException {
        try (PartitionBench bench = bench(false)) {
            append(bench, 0);
            CountedPayload batch =
                    (CountedPayload) new Fetching(bench, 1, 1, 1).await(bench).getFirst();
            Fetching waiting = new Fetching(bench, 1 << 20, 1 << 20, 2);
            bench.on(() -> bench.partition.close(StopReason.SHUTDOWN));

            assertThat(waiting.await(bench)).isEmpty();
            assertThat(waiting.failures).hasSize(2);
            assertThat(batch.references()).isZero();
        }
    }
}
