package io.hadron.server.network;

import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of requests that are being received or processed, for the node, for each team
 * and for each connection. Connections without free memory wait in a queue. A waiting frame is
 * overtaken only by teams that hold less than its own, so small frames do not starve large ones,
 * and a full team delays no other. Connections at their own limit delay nobody. Small frames have a
 * separate reserve: while producers fill the memory, clients can still connect, settle and send
 * heartbeats. Any thread.
 */
public final class InboundBudget {
    /** Largest frame that may use the reserve. */
    static final int SMALL_BYTES = 4096;

    private static final int RESERVE_SHARE = 8;

    /** Headers are on the heap, and may fill this fraction of it before they are decoded. */
    private static final int HEADER_SHARE = 8;

    private final long limit;
    private final long headerWeight;
    private final Shares shares;
    private final ArrayDeque<Account> line = new ArrayDeque<>();
    private volatile int waiting;

    /**
     * The teams that wait for memory of the node, not only for the limit of a connection, each with
     * the bytes that it would hold then.
     */
    private volatile Map<Team, Long> stalled = Map.of();

    InboundBudget(long limit) {
        this(limit, Runtime.getRuntime().maxMemory());
    }

    InboundBudget(long limit, long heapBytes) {
        this.limit = limit;
        this.headerWeight = Math.ceilDiv(limit, heapBytes / HEADER_SHARE);
        this.shares = new Shares(limit);
    }

    long used() {
        return shares.used();
    }

    long limit() {
        return limit;
    }

    Account open(long accountLimit) {
        return new Account(Math.min(accountLimit, limit));
    }

    private synchronized void serveLine() {
        Map<Team, Long> blocked = new HashMap<>();
        Iterator<Account> each = line.iterator();
        while (each.hasNext()) {
            Account account = each.next();
            if (mustYield(blocked, account.team, account.wanted)
                    || !account.hasRoom(account.wanted)) {
                continue;
            }
            if (account.take(account.wanted)) {
                each.remove();
                waiting--;
                account.grant();
            } else {
                blocked.putIfAbsent(account.team, shares.held(account.team) + account.wanted);
            }
        }
        stalled = blocked;
    }

    private boolean mustYield(Map<Team, Long> waiters, Team team, long bytes) {
        return bytes > SMALL_BYTES
                && !waiters.isEmpty()
                && (waiters.containsKey(team)
                        || shares.held(team) + bytes > Collections.min(waiters.values()));
    }

    private boolean takeFor(Team team, long bytes) {
        if (bytes <= SMALL_BYTES) {
            // Without this bound, a team's small frames would take the room of the others' large
            // ones.
            return (team.equals(Team.UNLIMITED) || shares.held(team) < limit / 32 * 29)
                    && shares.tryTake(team, bytes, ceiling(limit, bytes));
        }
        if (Shares.allows(team, bytes, bytes, limit)) {
            return shares.tryTake(team, bytes);
        }
        // The settings allow a frame that is larger than any share.
        boolean taken = shares.tryTake(Team.UNLIMITED, bytes);
        if (taken) {
            shares.move(Team.UNLIMITED, team, bytes);
        }
        return taken;
    }

    private static long ceiling(long limit, long bytes) {
        return bytes > SMALL_BYTES ? limit : limit + limit / RESERVE_SHARE;
    }

    /** The memory of one connection. Reserve on its event loop only; release on any thread. */
    public final class Account {
        private final long accountLimit;
        private final AtomicLong held = new AtomicLong();
        private volatile Team team = Team.UNLIMITED;
        private long wanted;
        private @Nullable Runnable granted;

        private Account(long accountLimit) {
            this.accountLimit = accountLimit;
        }

        /**
         * Returns the bytes to reserve for a frame. The limit is sized for direct memory, and may
         * exceed the heap, so a large header counts several times.
         */
        long weigh(long frameBytes, int headerBytes) {
            return headerBytes <= SMALL_BYTES
                    ? frameBytes
                    : Math.max(
                            frameBytes,
                            Math.min(frameBytes + (headerWeight - 1) * headerBytes, limit / 2));
        }

        /**
         * Reserves bytes if they are free now. An empty account accepts one frame above its limit.
         */
        public boolean tryReserve(long bytes) {
            return !mustYield(stalled, team, bytes) && hasRoom(bytes) && take(bytes);
        }

        private synchronized boolean take(long bytes) {
            boolean taken = takeFor(team, bytes);
            if (taken) {
                held.addAndGet(bytes);
            }
            return taken;
        }

        /** Counts the held bytes and all later ones for a team. */
        void join(Team next) {
            synchronized (this) {
                shares.move(team, next, held.get());
                team = next;
            }
            if (waiting > 0) {
                serveLine();
            }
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
            synchronized (this) {
                held.addAndGet(-bytes);
                shares.give(team, bytes);
            }
            if (waiting > 0) {
                serveLine();
            }
        }

        private boolean hasRoom(long bytes) {
            long now = held.get();
            return now == 0 || now + bytes <= ceiling(accountLimit, bytes);
        }

        private void grant() {

            Runnable action = granted;
            granted = null;
            if (action != null) {
                action.run();
            }
        }
    }
}
