package io.hadron.client.internal.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a worker run one suspect at a time, over all its partitions, groups and stages. A suspect is
 * a message or task with which workers have died. If suspects came back together, the guilty one
 * would use up the attempts of the others. Thread-safe.
 */
public final class SuspectTurns {
    /** The worker that this process is. A gateway has others. */
    public static final String PROCESS = "";

    /** The pause before a suspect asks for its turn again. */
    public static final long RETRY_MS = 50;

    private final Map<String, Turn> turns = new HashMap<>();

    /** The time in which one suspect runs. */
    public static final class Turn {
        private final String suspect;
        private final BooleanSupplier isGone;
        private volatile long endNanos;
        private volatile boolean ended;

        private Turn(String suspect, BooleanSupplier isGone) {
            this.suspect = suspect;
            this.isGone = isGone;
        }

        /** Lets the turn last this long from now on, unless it ends. */
        public void last(Duration time) {
            endNanos = System.nanoTime() + time.toNanos();
        }

        public void end() {
            ended = true;
        }

        private boolean isOver() {
            return ended || System.nanoTime() - endNanos > 0 || isGone.getAsBoolean();
        }
    }

    /**
     * Returns the turn of a suspect, or null while another one runs at the worker.
     *
     * @param isGone tells whether the suspect's attempt is over without a verdict
     */
    public synchronized @Nullable Turn begin(
            String worker, String suspect, Duration time, BooleanSupplier isGone) {
        turns.values().removeIf(Turn::isOver);
        Turn turn = new Turn(suspect, isGone);
        turn.last(time);
        // The same suspect comes again only when its last attempt is over.
        Turn running = turns.get(worker);
        if (running != null && !running.suspect.equals(suspect)) {
            return null;
        }
        turns.put(worker, turn);
        return turn;
    }

    /** Returns the turn that a suspect has, or null. */
    public synchronized @Nullable Turn find(String worker, String suspect) {
        Turn turn = turns.get(worker);
        return turn != null && turn.suspect.equals(suspect) ? turn : null;
    }
}
