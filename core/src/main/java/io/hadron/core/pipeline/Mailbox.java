package io.hadron.core.pipeline;

import java.util.ArrayList;
import java.util.List;

/** The awaited events of an instance, oldest first. An event stays when a wait has taken it. */
final class Mailbox {
    /** Delayed events do not make a mailbox full, so they have a limit of their own. */
    private static final int MOST_DELAYED = 16;

    /** One event. Its sets of waits have the bits of {@link FlowGraph#bit}. */
    static final class Mail {
        final long dueMs;
        final boolean truncated;
        Blob blob;
        int matches;

        /** The wait that has taken the event; 0 = none. */
        int takenBy;

        Mail(Blob blob, long dueMs, boolean truncated, int matches) {
            this.blob = blob;
            this.dueMs = dueMs;
            this.truncated = truncated;
            this.matches = matches;
        }

        boolean isFreeFor(int wait) {
            return takenBy == 0 && (matches & wait) != 0;
        }
    }

    final List<Mail> mail = new ArrayList<>(1);

    /** The offset of the last event. */
    long lastOffset;

    /** Tells whether the event is new to the mailbox, and within its limit. */
    boolean takes(InputEvent event) {
        return event.offset() > lastOffset
                && (event.dueMs() == 0
                        || mail.stream().filter(kept -> kept.dueMs > 0 && kept.takenBy == 0).count()
                                < MOST_DELAYED);
    }

    /** Tells whether an event is left for a wait, whatever the other open waits take. */
    boolean covers(int wait, int open) {
        int events = 0;
        int rivals = wait;
        for (Mail kept : mail) {
            if (kept.isFreeFor(wait) && kept.dueMs == 0) {
                events++;
                rivals |= kept.matches & open;
            }
        }
        return events >= Integer.bitCount(rivals);
    }
}
