package io.hadron.control.stream;

import io.hadron.control.shard.Shard;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds batches that reach a new leader before it is ready. A fail-over takes tens of milliseconds
 * from the designation of the leader to its first write, but clients learn about the leader at
 * once. Refusing their batches would cost them a longer, blind retry. Limited in number, in time,
 * and in bytes over all partitions of the node; each namespace has a share of those. Shard thread
 * only.
 */
final class BatchesAwaitingTerm {
    /** More batches than one producer has in flight to a partition. */
    private static final int MOST = 64;

    private static final long LONGEST_MS = 500;

    /** A refusal would roll back a transaction, although no node has failed just now. */
    private static final long LONGEST_WAKE_MS = 2_000;

    private record HeldCall(ProduceCall call, long untilNanos, long deadlineNanos) {}

    private static final int CHECK_MS = 20;

    private final Shares budget;
    private final Team team;
    private final Shard shard;
    private final BooleanSupplier coming;
    private final Consumer<ProduceCall> then;

    /** Null while no check is scheduled, which is nearly always. */
    private @Nullable Deque<HeldCall> calls;

    /**
     * @param coming whether the leader is still expected to be ready soon
     * @param then receives the held calls, in order of arrival
     */
    BatchesAwaitingTerm(
            Shares budget,
            String namespace,
            Shard shard,
            BooleanSupplier coming,
            Consumer<ProduceCall> then) {
        this.budget = budget;
        this.team = new Team(namespace);
        this.shard = shard;
        this.coming = coming;
        this.then = then;
    }

    /** Takes over the call, or returns false if there is no room for it. */
    boolean add(ProduceCall call, boolean dormant) {
        long nowNanos = shard.nanoTime();
        if ((calls != null && calls.size() >= MOST)
                || !budget.tryTake(team, call.batch().sizeBytes())) {
            return false;
        }
        long longest =
                nowNanos + TimeUnit.MILLISECONDS.toNanos(dormant ? LONGEST_WAKE_MS : LONGEST_MS);
        long deadline = call.deadlineNanos(nowNanos);
        if (calls == null) {
            calls = new ArrayDeque<>();
            shard.schedule(CHECK_MS, this::check);
        }
        calls.add(new HeldCall(call, deadline - longest < 0 ? deadline : longest, deadline));
        return true;
    }

    private void check() {
        HeldCall first = calls == null ? null : calls.peekFirst();
        // When one call must go, all go: a producer must not get the answer to a later batch first.
        if (first != null
                && (first.untilNanos() - shard.nanoTime() <= 0 || !coming.getAsBoolean())) {
            drain();
        }
        if (calls == null || calls.isEmpty()) {
            calls = null;
        } else {
            shard.schedule(CHECK_MS, this::check);
        }
    }

    /** Hands over all held calls. */
    void drain() {
        while (calls != null && !calls.isEmpty()) {
            HeldCall first = calls.removeFirst();
            budget.give(team, first.call().batch().sizeBytes());
            then.accept(first.call().until(first.deadlineNanos(), shard.nanoTime()));
        }
    }
}
