package io.hadron.server.network;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A stretch of one thread's work, at whose end that thread sends the resulting messages itself: an
 * event loop's reads, a shard's turn, or the completions of a commit. The messages for a socket
 * share one write, and no event loop is woken for them. Rounds nest, and the outermost one sends.
 *
 * <p>A <i>gathering</i> round also collects the short tasks for each shard, and runs them as one
 * turn before it sends. Requests that arrive together thus share a write and the frames to other
 * nodes, whatever their kind and their partition.
 */
public final class SendRound implements AutoCloseable {
    /** Further sockets go to their event loops: many clients must not occupy this one thread. */
    static final int MOST_SOCKETS = 8;

    /** A thread that works for longer is busy, and leaves its messages to the event loops. */
    private static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** More tasks, or a longer wait, are worth the wake of a shard's own thread. */
    public static final int MOST_TASKS = 128;

    private static final long LONGEST_GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final ThreadLocal<SendRound> OF_THREAD = ThreadLocal.withInitial(SendRound::new);

    private final List<SocketOutput> outputs = new ArrayList<>();
    private final List<Runnable> turns = new ArrayList<>();
    private long firstNanos;
    private long firstTaskNanos;
    private int tasks;
    private int depth;
    private boolean gathering;

    private SendRound() {}

    /** Begins a round, which the same thread must close. */
    public static SendRound open() {
        SendRound round = OF_THREAD.get();
        round.depth++;
        return round;
    }

    /** Begins a round in which the short tasks for a shard wait for each other. */
    public static SendRound openGathering() {
        SendRound round = open();
        round.gathering |= round.depth == 1;
        return round;
    }

    /**
     * Counts a task for a shard. Returns true if the calling thread will run this turn of the shard
     * when its round ends, once for all its tasks.
     */
    public static boolean gathers(Runnable turn) {
        return !Thread.currentThread().isVirtual() && OF_THREAD.get().gather(turn);
    }

    private boolean gather(Runnable turn) {
        if (!gathering || depth > 1 || tasks == MOST_TASKS) {
            return false;
        }
        if (tasks == 0) {
            firstTaskNanos = System.nanoTime();
        } else if (System.nanoTime() - firstTaskNanos > LONGEST_GATHER_NANOS) {
            return false;
        }
        tasks++;
        return turns.contains(turn) || turns.add(turn);
    }

    /** Returns true if the calling thread will send the output's messages when its round ends. */
    static boolean takes(SocketOutput output) {
        // A virtual thread could wait for a carrier while it holds the lock of the socket.
        return !Thread.currentThread().isVirtual() && OF_THREAD.get().add(output);
    }

    private boolean add(SocketOutput output) {
        if (depth == 0) {
            return false;
        }
        if (outputs.isEmpty()) {
            firstNanos = System.nanoTime();
        } else if (handOverIfLate()) {
            return false;
        }
        return outputs.contains(output) || (outputs.size() < MOST_SOCKETS && outputs.add(output));
    }

    /** Leaves the messages to the event loops if they have waited for long. Returns true then. */
    public boolean handOverIfLate() {
        if (outputs.isEmpty() || System.nanoTime() - firstNanos <= LONGEST_NANOS) {
            return false;
        }
        outputs.forEach(SocketOutput::sendOnLoop);
        outputs.clear();
        return true;
    }

    @Override
    public void close() {
        if (gathering && depth == 1) {
            gathering = false;
            tasks = 0;
            for (int i = 0; i < turns.size(); i++) {
                turns.get(i).run();
            }
            turns.clear();
        }
        if (--depth == 0) {
            for (int i = 0; i < outputs.size(); i++) {
                outputs.get(i).sendHere();
            }
            outputs.clear();
        }
    }
}
