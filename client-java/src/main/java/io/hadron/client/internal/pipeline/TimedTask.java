package io.hadron.client.internal.pipeline;

import io.hadron.client.Message;
import io.hadron.client.StageTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A task in its handler, with the worker's side of the time limit. Thread-safe. */
final class TimedTask implements StageTask {
    /** The leader ends the attempt first, so that the timeline names the limit as the cause. */
    private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long LONGEST_NANOS = TimeUnit.DAYS.toNanos(7);

    private static final long FIRST_REMINDER_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final StageTask task;
    private final Thread handler = Thread.currentThread();
    private final long sinceNanos = System.nanoTime();
    private long limitNanos;
    private long remindNanos;
    private boolean interrupted;
    private boolean over;

    /** Calls that wait for more time. A slow leader must not cost the handler its attempt. */
    private int extending;

    /** Begins the time limit. Call it on the handler's thread. */
    TimedTask(StageTask task) {
        this.task = task;
        this.limitNanos = task.timeout().toNanos();
    }

    /** Interrupts the handler once if its time is over. Returns true if this call did so. */
    synchronized boolean interruptIfLate() {
        if (over || extending > 0 || System.nanoTime() - sinceNanos < limitNanos + SLACK_NANOS) {
            return false;
        }
        over = true;
        interrupted = true;
        remindNanos = System.nanoTime() + FIRST_REMINDER_NANOS;
        handler.interrupt();
        return true;
    }

    /** Returns true from time to time while the handler ignores its interrupt. */
    synchronized boolean needsReminder() {
        if (!interrupted || System.nanoTime() - remindNanos < 0) {
            return false;
        }
        remindNanos = System.nanoTime() + REMINDER_NANOS;
        return true;
    }

    synchronized boolean isOver() {
        return over;
    }

    String threadName() {
        return handler.getName();
    }

    /** The handler has returned. Its thread gets no interrupt from now on. */
    synchronized void returned() {
        interrupted = false;
        over = true;
    }

    @Override
    public void extend(Duration time) {
        synchronized (this) {
            extending++;
        }
        try {
            task.extend(time);
            long more = Math.min(TimeUnit.NANOSECONDS.convert(time), LONGEST_NANOS);
            synchronized (this) {
                limitNanos = Math.max(limitNanos, System.nanoTime() - sinceNanos + more);
            }
        } finally {
            synchronized (this) {
                extending--;
            }
        }
    }

    @Override
    public Instant deadline() {
        return task.deadline();
    }

    @Override
    public boolean cancelling() {
        return task.cancelling();
    }

    @Override
    public boolean causeUncertain() {
        return task.causeUncertain();
    }

    @Override
    public Optional<String> causeIdempotencyKey() {
        return task.causeIdempotencyKey();
    }

    @Override
    public String pipeline() {
        return task.pipeline();
    }

    @Override
    public String stage() {
        return task.stage();
    }

    @Override
    public String instance() {
        return task.instance();
    }

    @Override
    public int attempt() {
        return task.attempt();
    }

    @Override
    public int round() {
        return task.round();
    }

    @Override
    public String idempotencyKey() {
        return task.idempotencyKey();
    }

    @Override
    public Message root() {
        return task.root();
    }

    @Override
    public Map<String, Message> inputs() {
        return task.inputs();
    }

    @Override
    public List<String> outputs() {
        return task.outputs();
    }

    @Override
    public List<Output> declaredOutputs() {
        return task.declaredOutputs();
    }

    @Override
    public Map<String, List<Message>> inputLists() {
        return task.inputLists();
    }

    @Override
    public List<String> dependencies() {
        return task.dependencies();
    }

    @Override
    public Message item() {
        return task.item();
    }

    @Override
    public int index() {
        return task.index();
    }

    @Override
    public Optional<Cause> cause() {
        return task.cause();
    }

    @Override
    public Duration timeout() {
        return task.timeout();
    }

    @Override
    public long revision() {
        return task.revision();
    }

    @Override
    public boolean dropsNewerOutputs() {
        return task.dropsNewerOutputs();
    }

    @Override
    public boolean needsOwnKeys(String output) {
        return task.needsOwnKeys(output);
    }
}
