package io.hadron.server.node;

import io.hadron.control.log.DiskReads;
import io.hadron.server.config.ReplicationConfig;
import io.hadron.server.network.SendRound;
import io.hadron.server.reads.CatchUpPace;
import io.hadron.server.reads.PacedReads;
import io.hadron.storage.SpaceState;
import io.hadron.storage.StoreObserver;
import java.util.concurrent.Executor;

/**
 * Measures the duration of this node's commits, and paces the reads for replicas that are behind by
 * it.
 */
final class CatchUpWatch implements StoreObserver {
    private final StoreObserver next;
    private final CatchUpPace pace;

    /**
     * @param next receives all events, too
     */
    CatchUpWatch(ReplicationConfig config, StoreObserver next) {
        this.next = next;
        this.pace =
                new CatchUpPace(
                        new CatchUpPace.PaceLimits(
                                config.catchUpRate().bytes(),
                                config.catchUpFloor().bytes(),
                                config.catchUpPatience().toNanos()),
                        System::nanoTime);
    }

    /** Reads that follow the pace. */
    DiskReads reads(Executor threads) {
        return new PacedReads(threads, pace);
    }

    @Override
    public void committed(int writes, long bytes, long nanos) {
        pace.committed(nanos);
        next.committed(writes, bytes, nanos);
    }

    /** The acks and receipts of one commit share their writes to the sockets. */
    @Override
    public void completing(Runnable completions) {
        try (var _ = SendRound.openGathering()) {
            next.completing(completions);
        }
    }

    @Override
    public void synced(long nanos) {
        next.synced(nanos);
    }

    @Override
    public void spaceChanged(SpaceState now, long freeBytes) {
        next.spaceChanged(now, freeBytes);
    }

    @Override
    public void stalled(boolean now) {
        next.stalled(now);
    }
}
