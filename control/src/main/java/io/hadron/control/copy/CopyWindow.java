package io.hadron.control.copy;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that the copy channels of one connection have in flight. The channels take turns, so a
 * thousand partitions need no more memory than one. Thread-safe.
 */
public final class CopyWindow {
    private record Claim(long bytes, long limit, Runnable granted) {}

    private final Deque<Claim> waiting = new ArrayDeque<>(0);
    private long used;
    private @Nullable CopyWindow downloads;

    /** Bounds the claims that wait for the tier, so that local partitions always find room. */
    synchronized CopyWindow downloads() {
        if (downloads == null) {
            downloads = new CopyWindow();
        }
        return downloads;
    }

    /**
     * Takes bytes if they fit under the limit. Otherwise returns false, takes them later, and then
     * runs the action on any thread. An empty window grants any size.
     */
    synchronized boolean take(long bytes, long limit, Runnable granted) {
        if (waiting.isEmpty() && fits(bytes, limit)) {
            used += bytes;
            return true;
        }
        waiting.add(new Claim(bytes, limit, granted));
        return false;
    }

    /** Returns bytes. A negative number takes them without a wait. */
    synchronized void giveBack(long bytes) {
        used -= bytes;
        Claim next;
        while ((next = waiting.peek()) != null && fits(next.bytes, next.limit)) {
            used += waiting.remove().bytes;
            next.granted.run();
        }
    }

    /** Withdraws the claim with this action, unless it was granted. */
    synchronized void withdraw(Runnable granted) {
        waiting.removeIf(claim -> claim.granted.equals(granted));
    }

    private boolean fits(long bytes, long limit) {
        return used == 0 || used + bytes <= limit;
    }
}
