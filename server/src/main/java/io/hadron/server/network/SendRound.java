package io.hadron.server.network;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A stretch of one thread's work, at whose end that thread sends the resulting messages itself: an
 * event loop's reads, a shard's turn, or the completions of a commit. The messages for a socket
 * share one write, and no event loop is woken for them. Rounds nest, and the outermost one sends.
 */
public final class SendRound implements AutoCloseable {
    /** Further sockets go to their event loops: many clients must not occupy this one thread. */
    static final int MOST_SOCKETS = 8;

    /** A thread that works for longer is busy, and leaves its messages to the event loops. */
    private static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final ThreadLocal<SendRound> OF_THREAD = ThreadLocal.withInitial(SendRound::new);

    private final List<SocketOutput> outputs = new ArrayList<>();
    private long firstNanos;
    private int depth;

    private SendRound() {}

    /** Begins a round, which the same thread must close. */
    public static SendRound open() {
        SendRound round = OF_THREAD.get();
        round.depth++;
        return round;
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
        if (--depth == 0) {
            for (int i = 0; i < outputs.size(); i++) {
                outputs.get(i).sendHere();
            }
            outputs.clear();
        }
    }
}
