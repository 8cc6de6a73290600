package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;
import org.jspecify.annotations.Nullable;

/**
 * The waiting acknowledgements of one level, in a ring buffer ordered by end offset. New waits
 * usually belong at the tail; a retry of an earlier batch is inserted a few positions before it.
 *
 * <p>Expired waits are removed at once, because their offsets may not be reached for a long time
 * while a replica is down.
 */
final class WaitQueue<T> {

    /** Unused queues share their arrays: each partition has three, and most partitions are idle. */
    private static final long[] NO_LONGS = {};

    private static final @Nullable Object[] NO_TICKETS = {};

    private long[] ends = NO_LONGS;
    private long[] deadlines = NO_LONGS;
    private @Nullable Object[] tickets = NO_TICKETS;
    private int head;
    private int count;
    private long reached;
    private long earliestDeadline = Long.MAX_VALUE;

    void add(long end, long deadline, T ticket, AckTracker.Sink<T> sink) {
        if (end <= reached) {
            sink.release(ticket, AckResult.ACKED);
            return;
        }
        if (count == ends.length) {
            grow();
        }
        int position = count++;
        while (position > 0 && ends[slot(position - 1)] > end) {
            move(slot(position - 1), slot(position));
            position--;
        }
        int slot = slot(position);
        ends[slot] = end;
        deadlines[slot] = deadline;
        tickets[slot] = ticket;
        earliestDeadline = Math.min(earliestDeadline, deadline);
    }

    void reached(long end, AckTracker.Sink<T> sink) {
        Invariant.check(end >= reached, "reached offset went back from %d to %d", reached, end);
        reached = end;
        while (count > 0 && ends[head] <= end) {
            int slot = head;
            head = slot(1);
            count--;
            take(slot, AckResult.ACKED, sink);
        }
    }

    void expire(long now, AckTracker.Sink<T> sink) {
        if (now < earliestDeadline) {
            return;
        }
        earliestDeadline = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            int slot = slot(i);
            if (tickets[slot] == null) {
                continue;
            }
            if (deadlines[slot] <= now) {
                take(slot, AckResult.TIMED_OUT, sink);
            } else {
                earliestDeadline = Math.min(earliestDeadline, deadlines[slot]);
            }
        }
        closeGaps();
    }

    private void closeGaps() {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int slot = slot(i);
            if (tickets[slot] != null) {
                int target = slot(kept++);
                if (target != slot) {
                    move(slot, target);
                    tickets[slot] = null;
                }
            }
        }
        count = kept;
    }

    void clear(AckTracker.Sink<T> sink) {
        while (count > 0) {
            int slot = head;
            head = slot(1);
            count--;
            take(slot, AckResult.TERM_ENDED, sink);
        }
        reached = 0;
        earliestDeadline = Long.MAX_VALUE;
    }

    int size() {
        return count;
    }

    @SuppressWarnings("unchecked") // only add() stores tickets, all of type T
    private void take(int slot, AckResult result, AckTracker.Sink<T> sink) {
        T ticket = (T) tickets[slot];
        if (ticket != null) {
            tickets[slot] = null;
            sink.release(ticket, result);
        }
    }

    private int slot(int position) {
        return (head + position) & (ends.length - 1);
    }

    private void move(int from, int to) {
        ends[to] = ends[from];
        deadlines[to] = deadlines[from];
        tickets[to] = tickets[from];
    }

    private void grow() {
        int capacity = Math.max(2, 2 * ends.length);
        long[] newEnds = new long[capacity];
        long[] newDeadlines = new long[capacity];
        @Nullable Object[] newTickets = new @Nullable Object[capacity];
        for (int i = 0; i < count; i++) {
            newEnds[i] = ends[slot(i)];
            newDeadlines[i] = deadlines[slot(i)];
            newTickets[i] = tickets[slot(i)];
        }
        ends = newEnds;
        deadlines = newDeadlines;
        tickets = newTickets;
        head = 0;
    }
}
