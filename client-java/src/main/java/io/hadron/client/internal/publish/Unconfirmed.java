package io.hadron.client.internal.publish;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The numbered but unacknowledged batches of one partition, in the order of their numbers. */
final class Unconfirmed implements Iterable<Batch> {
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();

    /**
     * Unsent batches whose records move to other partitions, since the number of partitions has
     * changed.
     */
    private final ArrayDeque<Batch> leaving = new ArrayDeque<>(0);

    boolean isEmpty() {
        return batches.isEmpty();
    }

    int size() {
        return batches.size();
    }

    @Nullable Batch first() {
        return batches.peekFirst();
    }

    @Nullable Batch last() {
        return batches.peekLast();
    }

    void add(Batch batch) {
        batches.addLast(batch);
    }

    void remove(Batch batch) {
        batches.remove(batch);
    }

    /**
     * Returns the reason why the oldest batch is still unacknowledged; null = no batch has been
     * waiting for 2 seconds.
     *
     * @param route route to the leader, which may have reported a problem; null = unknown
     */
    @Nullable HadronException silence(StreamName stream, int partition, @Nullable Route route) {
        Batch oldest = first();
        if (oldest == null || System.nanoTime() - oldest.openedNanos() < LONG_NANOS) {
            return null;
        }
        HadronException told = route == null ? null : route.connection().trouble();
        return told != null
                ? told
                : Failures.of(
                        ErrorCode.TIMEOUT,
                        "the leader of " + stream + "/" + partition + " has not confirmed it yet");
    }

    /** Returns a copy, so that the caller may change the batches while it iterates. */
    List<Batch> all() {
        return List.copyOf(batches);
    }

    @Override
    public Iterator<Batch> iterator() {
        return batches.iterator();
    }

    /**
     * Notes that a batch was certainly not stored. Then no later batch was, since nodes store
     * batches in order.
     */
    void clearDoubtAfter(Batch missing) {
        boolean after = false;
        for (Batch batch : batches) {
            if (after) {
                batch.certainlyNotApplied();
            }
            after |= batch == missing;
        }
    }

    /** Replaces a batch by its two halves. */
    void halve(Batch whole, Repacking repacking) {
        replace(whole, repacking.halves(whole));
    }

    /** Returns the batch before this one, or null. */
    @Nullable Batch before(Batch batch) {
        List<Batch> all = all();
        int index = all.indexOf(batch);
        return index > 0 ? all.get(index - 1) : null;
    }

    void replace(Batch whole, List<Batch> parts) {
        List<Batch> before = all();
        batches.clear();
        for (Batch batch : before) {
            if (batch == whole) {
                batches.addAll(parts);
            } else {
                batches.addLast(batch);
            }
        }
    }

    /**
     * Moves the batches that no node can have stored to {@link #leaving()}, followed by batches
     * that were never sent.
     */
    void release(List<Batch> neverSent) {
        Batch last = last();
        while (last != null && !last.awaiting() && !last.mayBeApplied()) {
            leaving.addFirst(batches.removeLast());
            last = last();
        }
        leaving.addAll(neverSent);
    }

    ArrayDeque<Batch> leaving() {
        return leaving;
    }

    /** Returns all batches, including those in {@link #leaving()}. */
    List<Batch> withLeaving() {
        List<Batch> all = new ArrayList<>(batches);
        all.addAll(leaving);
        return all;
    }

    /**
     * Removes and returns the batches in {@link #leaving()} that got their first record before this
     * time.
     */
    List<Batch> leavingOlderThan(long nanos) {
        List<Batch> old = new ArrayList<>(0);
        while (!leaving.isEmpty() && leaving.getFirst().openedNanos() - nanos < 0) {
            old.add(leaving.removeFirst());
        }
        return old;
    }
}
