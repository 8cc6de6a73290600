package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.InputEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The awaited events of an instance, oldest first. An event stays when a wait has taken it. */
public final class EventMailbox {
    /** Delayed events do not make a mailbox full, so they have a limit of their own. */
    private static final int MOST_DELAYED = 16;

    private static final int MOST_MARKS = 256;
    private static final long[] NO_MARKS = {};

    /** One event. Its sets of waits have the bits of {@code WorkflowGraph.bit}. */
    static final class Mail {
        final long dueMs;
        final boolean truncated;
        PayloadRef blob;
        int matches;

        /** The wait that has taken the event; 0 = none. */
        int takenBy;

        Mail(PayloadRef blob, long dueMs, boolean truncated, int matches) {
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

    /** The events that have counted, unless {@link #lastOffset} tells. A rerun keeps them. */
    long[] marks = NO_MARKS;

    /** The wall time at which a delayed event of {@code cancelOn} is due. */
    long cancelAtMs = WorkflowState.NEVER;

    public long cancelAtMs() {
        return cancelAtMs;
    }

    /** Returns what an event is known by: its id, or else its place. */
    public static long mark(InputEvent event, int source) {
        return event.id() != 0 ? event.id() : (source + 2L) << 48 ^ event.offset();
    }

    public boolean has(long mark) {
        return Arrays.stream(marks).anyMatch(known -> known == mark);
    }

    /** Beyond the limit, the first and the latest marks stay. */
    void remember(long mark) {
        if (marks.length < MOST_MARKS) {
            marks = Arrays.copyOf(marks, marks.length + 1);
        } else {
            System.arraycopy(marks, MOST_MARKS / 2 + 1, marks, MOST_MARKS / 2, MOST_MARKS / 2 - 1);
        }
        marks[marks.length - 1] = mark;
    }

    /** Tells whether an event that is read in the order of the own partition is taken. */
    boolean takes(InputEvent event) {
        return event.offset() > lastOffset && takes(event, InputEvent.HERE);
    }

    /** Tells whether the event is new to the mailbox, and within its limit. */
    boolean takes(InputEvent event, int source) {
        return !has(mark(event, source))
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

    /** Returns the events if none of them has a known id. */
    public List<PayloadRef> unidentified() {
        return marks.length > 0 ? List.of() : mail.stream().map(each -> each.blob).toList();
    }
}
