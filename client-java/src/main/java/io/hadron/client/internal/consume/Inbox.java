package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.internal.cluster.SuspectTurns;
import io.hadron.proto.batch.BatchFormatException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the messages delivered by all partitions until the application takes them, and limits how
 * many it holds unsettled. Any thread.
 */
final class Inbox extends PushInbox<Push, GroupDelivery> {
    private final int maxInFlight;

    /** Messages taken before but not yet passed to the application. They count as unsettled. */
    private final ArrayDeque<GroupDelivery> pending = new ArrayDeque<>();

    private final Suspects suspects = new Suspects();
    private volatile Predicate<Message> endsBatch = message -> false;
    private boolean leaving;
    private int out;

    Inbox(int maxInFlight) {
        this.maxInFlight = maxInFlight;
    }

    /** Adds a delivery. */
    void offer(Push push) {
        if (push.isSuspect() && !push.isStale() && !push.beginTurn()) {
            push.session().transactions().lane().later(SuspectTurns.RETRY_MS, () -> offer(push));
            return;
        }
        lock.lock();
        try {
            if (ended == null) {
                pushes.addLast(push);
                wakeAfterRead(push.session().loop(), push.messages());
            } else if (leaving) {
                push.giveBack();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Notes that this many messages are settled. */
    void settled(int count) {
        lock.lock();
        try {
            boolean wasFull = out >= maxInFlight;
            out -= count;
            if (wasFull) {
                wake(count);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Puts back messages that were taken but not passed to the application, before all others. */
    void putBack(List<GroupDelivery> messages) {
        lock.lock();
        try {
            if (ended == null) {
                for (int i = messages.size() - 1; i >= 0; i--) {
                    pending.addFirst(messages.get(i));
                }
                wake(messages.size());
            }
        } finally {
            lock.unlock();
        }
    }

    void endBatchesAfter(Predicate<Message> last) {
        endsBatch = last;
    }

    /** Adds available messages to a begun batch until it has {@code max} entries. Does not wait. */
    void takeMore(List<GroupDelivery> into, int max) {
        lock.lock();
        try {
            while (into.size() < max
                    && ended == null
                    && !endsBatch.test(into.get(into.size() - 1))) {
                GroupDelivery next = poll();
                if (next == null) {
                    return;
                }
                if (suspects.comesAlone(next)) {
                    pending.addFirst(next);
                    wake(1);
                    return;
                }
                into.add(next);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    @Nullable GroupDelivery poll() {
        if (ended != null) {
            throw HadronException.of(ended.fault(), ended);
        }
        while (!pending.isEmpty()) {
            GroupDelivery before = pending.removeFirst();
            if (before.permission() != null || !before.push().isStale()) {
                return before;
            }
            settled(1);
        }
        while (out < maxInFlight) {
            Push push = pushes.peekFirst();
            if (push == null) {
                return null;
            }
            GroupDelivery next = push.isStale() ? null : decode(push);
            if (next != null) {
                out++;
                return next;
            }
            pushes.removeFirst();
        }
        return null;
    }

    private @Nullable GroupDelivery decode(Push push) {
        try {
            return push.next(codec);
        } catch (BatchFormatException e) {
            push.session().damaged(e);
            return null;
        }
    }

    @Override
    void clear() {
        super.clear();
        pending.clear();
    }

    /** Ends the inbox, and returns its messages and all later ones to the group. */
    void leave(HadronException why) {
        lock.lock();
        try {
            leaving = true;
            pushes.forEach(Push::giveBack);
            end(why);
        } finally {
            lock.unlock();
        }
    }

    Suspects suspects() {
        return suspects;
    }
}
