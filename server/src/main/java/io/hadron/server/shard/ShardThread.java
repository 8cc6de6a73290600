package io.hadron.server.shard;

import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.server.network.SendRound;
import io.hadron.storage.Store;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A shard with its own thread. While that thread is idle, another thread may run a short task
 * itself ({@link #executeHere}), as one turn. This saves waking the shard's thread, which takes
 * most of the time when records arrive one at a time. In a gathering {@link SendRound}, all short
 * tasks of the round are one turn.
 */
public final class ShardThread extends Shard implements AutoCloseable {

    /** A task in the inbox that another thread may run. */
    private record ShortTask(Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private final Consumer<Throwable> onDefect;
    private final Thread thread;
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Runnable gatheredTurn = this::runGathered;
    private final Runnable runShortTasks = this::runShortTasks;

    /** The thread that runs the present turn. Only it may touch the shard's groups. */
    private final AtomicReference<@Nullable Thread> owner = new AtomicReference<>();

    /** Number of finished actions; only the owner writes it. */
    private final AtomicLong progress = new AtomicLong();

    /** The round of the owner. */
    private @Nullable SendRound round;

    /** The timer that will wake the shard's thread. */
    private @Nullable ShardTimer awaited;

    /** The shard's thread rests, and no other thread has woken it yet. */
    private volatile boolean parked;

    private volatile boolean stopped;

    /**
     * @param name of the thread
     * @param tailBytes memory for the newest batches of this shard's partitions
     * @param onDefect receives an exception that escaped a task: the node must stop
     */
    public ShardThread(String name, Store store, long tailBytes, Consumer<Throwable> onDefect) {
        super(store, tailBytes);
        this.onDefect = onDefect;
        this.thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::loop);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void execute(Runnable task) {
        inbox.add(task);
        if (parked && owner.get() == null) { // an owner checks the inbox at the end of its turn
            wake();
        }
    }

    private void wake() {
        parked = false;
        LockSupport.unpark(thread);
    }

    @Override
    public void executeHere(Runnable task) {
        if (SendRound.gathers(gatheredTurn)) {
            inbox.add(new ShortTask(task));
        } else if (!inbox.isEmpty() || !borrow(task)) {
            execute(task);
        }
    }

    /** If the shard is not idle, its owner finds the tasks before it rests. */
    private void runGathered() {
        if (!inbox.isEmpty()) {
            boolean _ = borrow(runShortTasks);
        }
    }

    /** Stops at a task that may take long, since no task may overtake another. */
    private void runShortTasks() {
        for (int i = 0; i < SendRound.MOST_TASKS && inbox.peek() instanceof ShortTask; i++) {
            inbox.remove().run();
            progressed();
        }
    }

    /** Runs the task as a turn on the calling thread. Returns false if the shard is not idle. */
    private boolean borrow(Runnable task) {
        if (!parked || stopped || !owner.compareAndSet(null, Thread.currentThread())) {
            return false;
        }
        // The round ends after the turn, so the shard is free again when answers arrive.
        try (SendRound opened = SendRound.open()) {
            round = opened;
            runAsTurn(task);
        }
        return true;
    }

    private void runAsTurn(Runnable task) {
        try {
            task.run();
            endTurn();
        } catch (Throwable defect) {
            stopped = true;
            onDefect.accept(defect);
        }
        boolean sooner = nextTimer() != awaited;
        owner.set(null);
        // The shard's own thread may wait for the end of this turn, if it was woken meanwhile.
        if (sooner || stopped || !parked || !inbox.isEmpty()) {
            wake();
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    protected boolean isTurnOfCaller() {
        return Thread.currentThread().equals(owner.get());
    }

    @Override
    public boolean isBorrowed() {
        return !Thread.currentThread().equals(thread);
    }

    @Override
    protected @Nullable Runnable poll() {
        return inbox.poll();
    }

    @Override
    public void progressed() {
        progress.lazySet(progress.getPlain() + 1);
        if (round != null && isTurnOfCaller()) {
            round.handOverIfLate();
        }
    }

    private void loop() {
        own();
        try {
            while (!stopped) {
                if (!turnAndSend()) {
                    rest();
                }
            }
            tails().clear();
        } catch (Throwable defect) {
            onDefect.accept(defect);
        }
    }

    private boolean turnAndSend() {
        try (SendRound opened = SendRound.open()) {
            round = opened;
            return turn();
        }
    }

    /** A number that changes whenever an action has finished. Any thread. */
    long progress() {
        return progress.get();
    }

    /** Whether a turn is under way or a task waits for one. Any thread. */
    boolean isBusy() {
        return thread.isAlive() && !stopped && (owner.get() != null || !inbox.isEmpty());
    }

    /** The thread that runs the present turn, else the shard's own thread. Any thread. */
    Thread thread() {
        Thread present = owner.get();
        return present == null ? thread : present;
    }

    /** Rests until a task or a timer is due. Meanwhile other threads may run short tasks. */
    private void rest() {
        skipCancelledTimers();
        ShardTimer first = nextTimer();
        awaited = first;
        parked = true;
        owner.set(null);
        if (inbox.isEmpty() && !stopped) {
            if (first == null) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, Math.max(1, first.dueNanos() - nanoTime()));
            }
        }
        parked = false;
        own();
    }

    private void own() {
        while (!owner.compareAndSet(null, thread)) {
            LockSupport.park(this); // the present owner wakes this thread when it is done
        }
    }

    /** Ends the thread after the present turn. Drops the tasks in the inbox. */
    @Override
    public void close() throws InterruptedException {
        stopped = true;
        LockSupport.unpark(thread);
        thread.join();
    }

    @Override
    public String toString() {
        return thread.getName();
    }
}
