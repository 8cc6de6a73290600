package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.StoreWrite.Haste;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WriteQueueTest {
    private static final long FOR_EVER = TimeUnit.HOURS.toNanos(1);

    private final CompletableFuture<Integer> commit = new CompletableFuture<>();
    private final Thread writer = Thread.ofPlatform().daemon().unstarted(this::commitOnce);
    private volatile boolean stopping;
    private WriteQueue queue;

    @Test
    void aPatientWriteJoinsTheNextCommit() {
        startWithPatientWrite();
        add(Haste.AT_ONCE);
        assertCommitOf(2);
    }

    @Test
    void manyPatientWritesBeginACommit() {
        startWithPatientWrite();
        for (int i = 1; i < WriteQueue.PATIENT_WRITES; i++) {
            add(Haste.PATIENT);
        }
        assertCommitOf(WriteQueue.PATIENT_WRITES);
    }

    @Test
    void aStopTakesPatientWritesAlong() {
        startWithPatientWrite();
        stopping = true;
        queue.wake();
        assertCommitOf(1);
    }

    @Test
    void aPatientWriteGoesAloneInTheEnd() {
        queue = new WriteQueue(writer, TimeUnit.MILLISECONDS.toNanos(5), () -> false);
        add(Haste.PATIENT);
        writer.start();
        assertCommitOf(1);
    }

    @Test
    void aRestedWriterTakesAPatientWriteAtOnce() {
        start(1);
        add(Haste.PATIENT);
        assertCommitOf(1);
    }

    private void start(long patienceNanos) {
        queue = new WriteQueue(writer, patienceNanos, () -> stopping);
        writer.start();
        awaitWriter(Thread.State.WAITING);
    }

    private void startWithPatientWrite() {
        start(FOR_EVER);
        add(Haste.PATIENT);
        awaitWriter(Thread.State.TIMED_WAITING);
    }

    private void awaitWriter(Thread.State state) {
        while (writer.getState() != state && writer.isAlive()) {
            Thread.onSpinWait();
        }
        assertThat(commit).isNotDone();
    }

    private void add(Haste haste) {
        queue.add(new StoreWrite(List.of(new StoreOp.TrimPrefix(1, 0)), () -> {}, haste));
    }

    private void commitOnce() {
        queue.await();
        int writes = 0;
        while (queue.poll() != null) {
            writes++;
        }
        commit.complete(writes);
    }

    private void assertCommitOf(int writes) {
        assertThat(commit).succeedsWithin(1, TimeUnit.MINUTES).isEqualTo(writes);
    }
}
