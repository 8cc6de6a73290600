package io.hadron.server.node;

import io.hadron.control.node.Partitions;
import io.hadron.storage.SpaceState;
import io.hadron.storage.StoreObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses producers while the disk is full. Called on the store's threads. */
final class SpaceWatch implements StoreObserver {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceWatch.class);

    private final StoreObserver next;
    private final Partitions partitions;

    /**
     * @param next receives all events, too
     */
    SpaceWatch(StoreObserver next, Partitions partitions) {
        this.next = next;
        this.partitions = partitions;
    }

    @Override
    public void spaceChanged(SpaceState now, long freeBytes) {
        next.spaceChanged(now, freeBytes);
        switch (now) {
            case OK -> LOG.info("the disk has room again: {} MiB free", freeBytes >> 20);
            case LOW -> LOG.warn("the disk is getting full: {} MiB free", freeBytes >> 20);
            case FULL ->
                    LOG.error(
                            "the disk is full: {} MiB free; producers are refused, and copies on this node fall behind",
                            freeBytes >> 20);
        }
        partitions.setDiskFull(now == SpaceState.FULL);
    }

    @Override
    public void committed(int writes, long bytes, long nanos) {
        next.committed(writes, bytes, nanos);
    }

    @Override
    public void synced(long nanos) {
        next.synced(nanos);
    }

    @Override
    public void stalled(boolean now) {
        next.stalled(now);
    }
}
