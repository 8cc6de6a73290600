package io.hadron.control.shard;

import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.StoreWrite.Haste;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A single-writer loop that owns control groups. It runs in turns. Each turn runs a limited number
 * of tasks from the inbox, then the timers that are due, then the turn-end actions. Finally it
 * submits all storage operations of the turn as one write. So tasks that arrive together become
 * durable together, without a timer.
 *
 * <p>This class implements the turn. Subclasses provide the inbox and the clock, and decide when
 * turns run: the server uses a thread, the simulator a seeded scheduler.
 *
 * <p>The execute methods are thread-safe. All other methods may only be called during a turn, by
 * the thread that runs it, and check that.
 */
public abstract class Shard implements Executor {

    private static final int TASKS_PER_TURN = 512;
    private static final int CANCELLED_TIMERS = 1_000;

    private final Store store;
    private final TailCache tails;
    private final PriorityQueue<ShardTimer> timers = new PriorityQueue<>();
    private final List<Runnable> turnEnds = new ArrayList<>();
    private List<StoreOp> ops = new ArrayList<>();
    private List<Runnable> whenDurable = new ArrayList<>();
    private @Nullable Runnable afterTurn;
    private int patientOps;
    private long timerOrder;
    private int cancelledTimers;

    /**
     * @param tailBytes memory for the newest batches of this shard's partitions
     */
    protected Shard(Store store, long tailBytes) {
        this.store = store;
        this.tails = new TailCache(tailBytes, sweep -> schedule(TailCache.SWEEP_MS, sweep));
    }

    // ------------------------------------------------------------------ for subclasses

    /** Runs the task in a later turn, after all tasks posted before. Thread-safe. */
    @Override
    public abstract void execute(Runnable task);

    /**
     * Runs the task at once on the calling thread, as a separate turn, if the shard is idle.
     * Otherwise acts like {@link #execute}. Only for short tasks that never block, especially not
     * on the disk. Thread-safe.
     */
    public abstract void executeHere(Runnable task);

    /** A monotonic clock, in nanoseconds. Thread-safe. */
    public abstract long nanoTime();

    /** Whether the calling thread runs the current turn. */
    protected abstract boolean isTurnOfCaller();

    /** True in a turn of {@link #executeHere} on the caller's thread, which must not take long. */
    public boolean isBorrowed() {
        return false;
    }

    /** Takes the next task from the inbox, or returns null. */
    protected abstract @Nullable Runnable poll();

    /** Called after each task, timer and action. A long task calls it to show that it goes on. */
    public void progressed() {}

    // ------------------------------------------------------------------ turns

    /** Runs one turn. Returns false if there was nothing to do. */
    protected final boolean turn() {
        int done = 0;
        Runnable task;
        while (done < TASKS_PER_TURN && (task = poll()) != null) {
            task.run();
            progressed();
            done++;
        }
        done += runTimers();
        endTurn();
        return done > 0;
    }

    /** Runs the turn-end actions, then submits the turn's write to the store. */
    protected final void endTurn() {
        for (int i = 0; i < turnEnds.size(); i++) { // actions may add further ones
            turnEnds.get(i).run();
            progressed();
        }
        turnEnds.clear();
        Runnable last = afterTurn;
        if (last != null) {
            afterTurn = null;
            last.run();
        }
        submit(false);
        progressed();
    }

    private int runTimers() {
        int done = 0;
        @Nullable ShardTimer first;
        while ((first = timers.peek()) != null && first.dueNanos() - nanoTime() <= 0) {
            timers.poll();
            first.run();
            progressed();
            done++;
        }
        return done;
    }

    /** Removes cancelled timers from the front, so that the shard does not wake for them. */
    protected final void skipCancelledTimers() {
        @Nullable ShardTimer first;
        while ((first = timers.peek()) != null && first.isCancelled()) {
            timers.poll();
            cancelledTimers = Math.max(0, cancelledTimers - 1);
        }
    }

    /** The timer that is due next, or null. */
    protected final @Nullable ShardTimer nextTimer() {
        return timers.peek();
    }

    /**
     * As {@link #nextTimer}, without cancelled timers and those of {@link MachineDeadline#pacing}.
     */
    protected final @Nullable ShardTimer nextUnpacedTimer() {
        skipCancelledTimers();
        ShardTimer next = timers.peek();
        return next == null || !next.paces
                ? next
                : timers.stream()
                        .filter(timer -> !timer.paces && !timer.isCancelled())
                        .min(Comparator.naturalOrder())
                        .orElse(null);
    }

    private void submit(boolean followed) {
        if (ops.isEmpty()) {
            return;
        }
        Haste haste =
                patientOps == ops.size()
                        ? Haste.PATIENT
                        : followed ? Haste.FOLLOWED : Haste.AT_ONCE;
        patientOps = 0;
        List<StoreOp> batch = ops;
        List<Runnable> durable = whenDurable;
        ops = new ArrayList<>();
        whenDurable = new ArrayList<>();
        store.submit(new StoreWrite(batch, () -> executeHere(() -> runAll(durable)), haste));
    }

    private void runAll(List<Runnable> actions) {
        for (Runnable action : actions) {
            action.run();
            progressed();
        }
    }

    // ------------------------------------------------------------------ for controllers

    /**
     * Runs the task at once if the caller runs the current turn. Otherwise acts like {@link
     * #execute}.
     */
    public final void runOrExecute(Runnable task) {
        if (isTurnOfCaller()) {
            task.run();
        } else {
            execute(task);
        }
    }

    /**
     * Runs a short task with as few hand-overs between threads as possible: at once if the caller
     * runs the current turn, otherwise like {@link #executeHere}.
     */
    public final void runSoon(Runnable task) {
        if (isTurnOfCaller()) {
            task.run();
        } else {
            executeHere(task);
        }
    }

    /** Runs the action once on this shard after the delay. */
    public final ShardTimer schedule(long delayMs, Runnable action) {
        checkThread();
        ShardTimer timer =
                new ShardTimer(
                        nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs),
                        timerOrder++,
                        action,
                        this::timerCancelled);
        timers.add(timer);
        return timer;
    }

    /**
     * Removes cancelled timers once there are many. Most timers are cancelled long before they are
     * due, and would pile up until then.
     */
    private void timerCancelled() {
        checkThread();
        cancelledTimers++;
        if (cancelledTimers > CANCELLED_TIMERS && cancelledTimers > timers.size() / 2) {
            timers.removeIf(ShardTimer::isCancelled);
            cancelledTimers = 0;
        }
    }

    /**
     * Runs the action at the end of this turn, before the turn's write is submitted. Callers must
     * request it only once per turn.
     */
    public final void atTurnEnd(Runnable action) {
        checkThread();
        turnEnds.add(action);
    }

    /**
     * Runs the action once after all turn-end actions of this turn, even if it is requested
     * repeatedly. A shard has only one such action: it flushes the messages sent during the turn.
     */
    public final void afterTurn(Runnable action) {
        checkThread();
        afterTurn = action;
    }

    /** Submits the current write. Later operations of this turn go into a new write. */
    public final void cutWrite() {
        checkThread();
        submit(false);
    }

    /**
     * Runs the action at the end of this turn, once the store has all operations so far. A write
     * that the action causes, on any shard, cannot become durable without them, and may share their
     * sync.
     */
    public final void whenQueued(Runnable action) {
        atTurnEnd(() -> {
            submit(true);
            action.run();
        });
    }

    /** Adds a storage operation to this turn's write. */
    public final void write(StoreOp op) {
        checkThread();
        ops.add(op);
    }

    /**
     * Adds a storage operation to this turn's write, and an action that runs on this shard when the
     * write is durable.
     */
    public final void write(StoreOp op, Runnable durable) {
        checkThread();
        ops.add(op);
        whenDurable.add(durable);
    }

    /**
     * Notes that no caller waits for the last operation, so it may share the sync of a later write.
     */
    public final void lastCanWait() {
        checkThread();
        patientOps++;
    }

    /** The newest batches of this shard's partitions. */
    public final TailCache tails() {
        return tails;
    }

    public final Store store() {
        return store;
    }

    /**
     * Checks that the caller runs the current turn. Every public method of a controller calls this
     * first.
     *
     * @throws IllegalStateException if the caller does not run the current turn
     */
    public final void checkThread() {
        if (!isTurnOfCaller()) {
            throw new IllegalStateException(
                    Thread.currentThread().getName()
                            + " called a control group that belongs to "
                            + this);
        }
    }
}
