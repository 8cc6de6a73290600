package io.hadron.server.quota;

import io.hadron.core.model.RoleSpec.Quota;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The use that one caller makes of this node, over all its connections. Thread-safe. */
final class Account implements Ticker.Waiter {
    /** In one turn, a channel may send this fraction of a second's quota. */
    private static final int TURNS_PER_SECOND = 20;

    private static final int TICKS_PER_SWEEP = 100;

    private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(10);

    final String caller;
    final Bucket publish;
    final Bucket consume;
    private final Quotas quotas;

    /** Connections by their quota: the signed tokens of one subject may bring different roles. */
    private final Map<Quota, Integer> members = new HashMap<>();

    private final Deque<Gate> line = new ArrayDeque<>();
    private int connections;
    private long abandonedMark;
    private int ticks;
    private final Map<String, Long> loggedNanos = new HashMap<>();

    Account(String caller, Quotas quotas) {
        this.caller = caller;
        this.quotas = quotas;
        this.publish = new Bucket(quotas.nanos);
        this.consume = new Bucket(quotas.nanos);
    }

    /** Returns the number of connections, with this one. */
    synchronized int join(Quota quota) {
        members.merge(quota, 1, Integer::sum);
        adoptRates();
        return ++connections;
    }

    /** The rates of the last connection stay, so that its debt does. */
    synchronized void leave(Quota quota) {
        members.computeIfPresent(quota, (_, count) -> count == 1 ? null : count - 1);
        if (--connections > 0) {
            adoptRates();
        } else {
            quotas.ticker.add(this);
        }
    }

    synchronized void adoptRates() {
        Quota largest = Quotas.largest(members.keySet().stream());
        publish.rate(largest.publish());
        consume.rate(largest.consume());
    }

    /** Notes a charge that a closed connection has left unpaid. */
    synchronized void abandon(long mark) {
        abandonedMark = Math.max(abandonedMark, mark);
    }

    synchronized boolean hasAbandonedDebt() {
        return !publish.isPaid(abandonedMark);
    }

    /** Returns true at most once in ten minutes for each subject. */
    synchronized boolean mayLog(String subject) {
        long now = quotas.nanos.getAsLong();
        loggedNanos.values().removeIf(then -> now - then >= LOG_NANOS);
        return loggedNanos.putIfAbsent(subject, now) == null;
    }

    long turnBytes() {
        return Math.max(1, consume.rate() / TURNS_PER_SECOND);
    }

    synchronized void await(Gate gate) {
        line.add(gate);
        quotas.ticker.add(this);
    }

    @Override
    public boolean tick() {
        nextInLine().forEach(Gate::giveTurn);
        return !quotas.forgetIfIdle(this) && needsTicks();
    }

    /** Channels take turns, so that a busy partition cannot starve the caller's others. */
    private synchronized List<Gate> nextInLine() {
        List<Gate> next = new ArrayList<>();
        long share = consume.rate() == 0 ? 0 : turnBytes();
        for (long left = consume.balance(); left >= 0 && !line.isEmpty(); left -= share) {
            next.add(line.remove());
        }
        if (++ticks % TICKS_PER_SWEEP == 0) {
            for (Iterator<Gate> gates = line.iterator(); gates.hasNext(); ) {
                Gate gate = gates.next();
                if (!gate.needsTurnOf(this)) {
                    gates.remove();
                    next.add(gate);
                }
            }
        }
        return next;
    }

    private synchronized boolean needsTicks() {
        return connections == 0 || !line.isEmpty();
    }

    /** An idle account equals a new one. */
    synchronized boolean isIdle() {
        return connections == 0 && line.isEmpty() && publish.isFull() && consume.isFull();
    }
}
