package io.hadron.server.network;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of requests that are being received or processed, for the node and for each
 * connection. Connections without free memory wait in a queue. The queue is served in order, so
 * that small frames do not starve large ones; connections at their own limit do not delay others.
 * Small frames have a separate reserve: while producers fill the memory, clients can still connect,
 * settle and send heartbeats. Any thread.
 */
public final class InboundBudget {
    /** Largest frame that may use the reserve. */
    static final int SMALL_BYTES = 4096;

    private static final int RESERVE_SHARE = 8;

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final ArrayDeque<Account> line = new ArrayDeque<>();
    private volatile int waiting;

    /**
     * Whether a queued connection waits for memory of the node, not only for its own limit. Then no
     * other connection may overtake it.
     */
    private volatile boolean full;

    InboundBudget(long limit) {
        this.limit = limit;
    }

    long used() {
        return used.get();
    }

    long limit() {
        return limit;
    }

    Account open(long accountLimit) {
        return new Account(Math.min(accountLimit, limit));
    }

    private synchronized void serveLine() {
        boolean blocked = false;
        Iterator<Account> each = line.iterator();
        while (each.hasNext()) {
            Account account = each.next();
            if ((blocked && account.wanted > SMALL_BYTES) || !account.hasRoom(account.wanted)) {
                continue;
            }
            if (take(account.wanted)) {
                each.remove();
                waiting--;
                account.grant();
            } else {
                blocked = true;
            }
        }
        full = blocked;
    }

    private boolean take(long bytes) {
        long ceiling = ceiling(limit, bytes);
        long before = used.get();
        while (before + bytes <= ceiling) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
            before = used.get();
        }
        return false;
    }

    private static long ceiling(long limit, long bytes) {
        return bytes > SMALL_BYTES ? limit : limit + limit / RESERVE_SHARE;
    }

    /** The memory of one connection. Reserve on its event loop only; release on any thread. */
    public final class Account {
        private final long accountLimit;
        private final AtomicLong held = new AtomicLong();
        private long wanted;
        private @Nullable Runnable granted;

        private Account(long accountLimit) {
            this.accountLimit = accountLimit;
        }

        /**
         * Reserves bytes if they are free now. An empty account accepts one frame above its limit.
         */
        public boolean tryReserve(long bytes) {
            if ((full && bytes > SMALL_BYTES) || !hasRoom(bytes) || !take(bytes)) {
                return false;
            }
            held.addAndGet(bytes);
            return true;
        }

        /**
         * Queues for bytes. The action runs once they are reserved, on the thread that released
         * memory.
         */
        public void await(long bytes, Runnable action) {
            synchronized (InboundBudget.this) {
                wanted = bytes;
                granted = action;
                line.add(this);
                waiting++;
            }
            serveLine();
        }

        /**
         * Leaves the queue. Returns whether the account was queued: then no bytes were reserved.
         */
        public boolean leave() {
            synchronized (InboundBudget.this) {
                if (!line.remove(this)) {
                    return false;
                }
                waiting--;
                granted = null;
            }
            serveLine();
            return true;
        }

        public void release(long bytes) {
            held.addAndGet(-bytes);
            used.addAndGet(-bytes);
            if (waiting > 0) {
                serveLine();
            }
        }

        long held() {
            return held.get();
        }

        private boolean hasRoom(long bytes) {
            long now = held.get();
            return now == 0 || now + bytes <= ceiling(accountLimit, bytes);
        }

        private void grant() {
            held.addAndGet(wanted);
            Runnable action = granted;
            granted = null;
            if (action != null) {
                action.run();
            }
        }
    }
}
