package io.hadron.storage.images;

import io.hadron.storage.StoreObserver;
import io.hadron.storage.SyncMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Notes each promise of a running store at its place in the trace of system calls. Thread-safe. */
final class Timeline implements StoreObserver {
    private final Path trace;
    private final NavigableMap<Long, Promise> promises = new TreeMap<>();
    private Promise now;
    private long openedAt;
    private int acknowledgedAtLastSync;
    private int acknowledgedBeforeCommit;

    /** Until the store is open, it owes what the process before had promised. */
    Timeline(Path trace, Promise inherited) {
        this.trace = trace;
        now = inherited.copy();
        note();
    }

    long clock() {
        return trace.toFile().length();
    }

    private void note() {
        promises.put(clock(), now.copy());
    }

    /** The promise just before the event that follows this time. */
    synchronized Promise at(long time) {
        return promises.floorEntry(time).getValue().copy();
    }

    synchronized long openedAt() {
        return openedAt;
    }

    synchronized Promise now() {
        return now.copy();
    }

    /** A node tells its leaders what it has found, so from here on that must stay. */
    synchronized void opened(long time, Contents found, long incarnation, SyncMode mode) {
        now = new Promise(new ArrayList<>(List.of(found)), incarnation, mode);
        openedAt = time;
        promises.put(time, now.copy());
    }

    synchronized void submitted(Contents after) {
        now.history.add(after);
        now.submitted++;
        note();
    }

    @Override
    public synchronized void committed(int writes, long bytes, long nanos) {
        acknowledgedBeforeCommit = now.acknowledged;
    }

    /**
     * Notes the next acknowledgement.
     *
     * @param ownBlocks whether no two commits share a block
     */
    synchronized void acknowledged(boolean ownBlocks) {
        now.acknowledged++;
        if (now.mode == SyncMode.ALWAYS) {
            now.durable = now.acknowledged;
            // A write that changes nothing needs no block.
            if (ownBlocks
                    && !now.history
                            .get(now.acknowledged)
                            .equals(now.history.get(now.acknowledged - 1))) {
                now.followed = acknowledgedBeforeCommit;
            }
        }
        note();
    }

    /** A sync covers at least the writes that were complete when the sync before it ended. */
    @Override
    public synchronized void synced(long nanos) {
        if (openedAt > 0 && now.mode != SyncMode.ALWAYS) {
            now.durable = Math.max(now.durable, acknowledgedAtLastSync);
            acknowledgedAtLastSync = now.acknowledged;
            note();
        }
    }

    synchronized void witnessed(int writes) {
        now.witnessed = writes;
        note();
    }

    synchronized void closed() {
        now.durable = now.submitted;
        witnessed(now.submitted);
    }
}
