package io.hadron.client.internal.pull;

import java.util.concurrent.atomic.AtomicInteger;

/** One open channel of a puller. Thread-safe, unless noted. */
public abstract class PullChannel {
    /** The window on a node that does not know pulling. */
    public static final int OLD_WINDOW = 8;

    private final AtomicInteger held = new AtomicInteger();
    private volatile boolean retired;

    /** True while a demand has no answer. Event loop only. */
    boolean asked;

    /**
     * True if the node may have a demand: a push may have crossed the last one. Event loop only.
     */
    boolean demanding;

    /** True while a push arrives whose payload has found no memory. Event loop only. */
    boolean unpaid;

    protected abstract boolean isOpen();

    /** Replaces the number of items that the node may send. Runs on the event loop. */
    protected void demand(int items) {}

    /** Notes that the node has ended the last demand by itself. Runs on the event loop. */
    protected final void demandEnded() {
        demanding = false;
    }

    /** Ends a retired channel, so that a new one is opened. */
    protected void reopen() {}

    /** Notes that an older node sends no more after a return. The channel stays for its claims. */
    protected final void retire() {
        retired = true;
    }

    final boolean isRetired() {
        return retired;
    }

    final void hold() {
        held.incrementAndGet();
    }

    /** Notes that an item is settled or returned. */
    protected final void finished() {
        if (held.decrementAndGet() == 0 && retired) {
            reopen();
        }
    }
}
