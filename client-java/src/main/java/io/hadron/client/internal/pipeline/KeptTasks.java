package io.hadron.client.internal.pipeline;

import io.hadron.client.internal.cluster.Lane;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tasks whose tickets one puller has made or extended, so that their verdicts need no resume.
 * It is only a cache: a ticket that is missing here still names its task. Thread-safe.
 */
final class KeptTasks {
    private static final int MOST_TASKS = 1_024;
    private static final long SWEEP_MS = 100;
    private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(SWEEP_MS);
    private static final long UNUSED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Lane lane;
    private final Consumer<TaskTicket> resume;
    private final Map<String, Kept> tasks = new HashMap<>();
    private boolean sweeping;

    private static final class Kept {
        final TaskTicket ticket;
        final ReceivedTask task;
        final long sinceNanos = System.nanoTime();
        boolean confirmed;
        volatile boolean dropped;

        Kept(TaskTicket ticket, ReceivedTask task, boolean confirmed) {
            this.ticket = ticket;
            this.task = task;
            this.confirmed = confirmed;
        }
    }

    /**
     * @param resume confirms a task whose session has ended
     */
    KeptTasks(Lane lane, Consumer<TaskTicket> resume) {
        this.lane = lane;
        this.resume = resume;
    }

    /**
     * @param confirmed false if the leader has taken the task ahead, and waits to hear of it
     */
    synchronized void keep(TaskTicket ticket, ReceivedTask task, boolean confirmed) {
        Kept kept = new Kept(ticket, task, confirmed);
        Kept left = tasks.size() < MOST_TASKS ? tasks.put(ticket.idempotencyKey(), kept) : kept;
        if (left != null) {
            confirm(left);
        }
        if (!sweeping) {
            sweeping = true;
            lane.later(SWEEP_MS, this::sweep);
        }
    }

    /** Removes the task of a ticket. Returns null if it must be resumed. */
    synchronized @Nullable ReceivedTask take(TaskTicket ticket) {
        Kept kept = tasks.get(ticket.idempotencyKey());
        if (kept == null
                || !kept.ticket.name().equals(ticket.name())
                || !kept.ticket.place().equals(ticket.place())) {
            return null;
        }
        tasks.remove(ticket.idempotencyKey());
        kept.dropped = true;
        return kept.task.session.isEnded() ? null : kept.task;
    }

    /** Quick tasks end before this, so their result is their only report. */
    private synchronized void sweep() {
        long now = System.nanoTime();
        for (Kept kept : tasks.values()) {
            if (now - kept.sinceNanos > SWEEP_NANOS) {
                confirm(kept);
            }
        }
        tasks.values().removeIf(kept -> now - kept.sinceNanos > UNUSED_NANOS);
        sweeping = !tasks.isEmpty();
        if (sweeping) {
            lane.later(SWEEP_MS, this::sweep);
        }
    }

    synchronized void confirmAll() {
        tasks.values().forEach(this::confirm);
    }

    private void confirm(Kept kept) {
        if (!kept.confirmed) {
            kept.confirmed = true;
            kept.task.confirm(refusal -> {
                if (kept.task.session.cutOff(refusal) && !kept.dropped) {
                    resume.accept(kept.ticket);
                }
            });
        }
    }
}
