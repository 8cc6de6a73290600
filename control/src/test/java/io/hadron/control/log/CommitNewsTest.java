package io.hadron.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.shard.ThreadedShard;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import io.hadron.storage.memory.MemoryStores;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitNewsTest {
    private static final long MS = 1_000_000;

    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final List<String> told = new CopyOnWriteArrayList<>();
    private final AtomicLong now = new AtomicLong(77 * MS);
    private final MemoryStore store = MemoryStores.fresh(new MemoryDisk(), defects::add);
    private final ThreadedShard shard = new ThreadedShard("news", store, 1, defects::add);
    private volatile double pressure;
    private final CommitNews news = new CommitNews(new Ear(), shard, new Pressing(), now::get);

    private final class Pressing implements DiskReads {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public double pressure() {
            return pressure;
        }
    }

    private final class Ear extends QuietListener {
        @Override
        public void committed(long end) {
            told.add("committed " + end);
        }

        @Override
        public void durableOnAll(long end) {
            told.add("all " + end);
        }
    }

    @BeforeEach
    void begin() {
        shard.start();
    }

    @AfterEach
    void end() throws InterruptedException {
        shard.close();
        assertThat(defects).isEmpty();
    }

    private void on(Runnable action) {
        CompletableFuture.runAsync(action, shard).orTimeout(30, TimeUnit.SECONDS).join();
    }

    private void commit(long end, long afterMs) {
        on(() -> {
            news.appended(end);
            now.addAndGet(afterMs * MS);
            news.committed(end);
        });
    }

    private void untilTold(String... all) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (told.size() < all.length) {
            on(() -> {});
            assertThat(System.nanoTime()).as("in time: %s", told).isLessThan(deadline);
        }
        assertThat(told).containsExactly(all);
    }

    @Test
    void tellsAtOnceWhileNobodyPresses() {
        commit(1, 400);
        commit(2, 400);
        assertThat(told).containsExactly("committed 1", "committed 2");
    }

    @Test
    void holdsBackAsLongAsACommitTook() {
        commit(1, 40); // a quarter of it counts
        pressure = 1;
        on(() -> news.committed(2));
        now.addAndGet(8 * MS);
        on(() -> news.durableOnAll(2));
        pressure = 0;
        on(() -> news.committed(3));
        assertThat(told).containsExactly("committed 1");

        now.addAndGet(2 * MS);
        untilTold("committed 1", "committed 2");

        now.addAndGet(8 * MS);
        untilTold("committed 1", "committed 2", "all 2", "committed 3");
    }

    @Test
    void holdsBackNoLongerThanTheLimit() {
        commit(1, 60_000);
        pressure = 1;
        on(() -> news.committed(2));
        now.addAndGet(CommitNews.LONGEST_NANOS);
        untilTold("committed 1", "committed 2");
    }

    @Test
    void tellsWhatIsKnownBeforeATermEnds() {
        commit(1, 400);
        pressure = 1;
        on(() -> news.committed(2));
        assertThat(told).containsExactly("committed 1");
        on(news::tellAll);
        assertThat(told).containsExactly("committed 1", "committed 2");
        on(() -> news.committed(3));
        assertThat(told).as("nobody waits for a follower").hasSize(3);
    }
}
