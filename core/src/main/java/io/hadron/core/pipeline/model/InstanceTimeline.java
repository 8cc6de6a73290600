package io.hadron.core.pipeline.model;

import java.util.Arrays;

/** Keeps the timeline of an instance short. Part of the stored format. */
public final class InstanceTimeline {
    /**
     * Failed attempts of a stage that the timeline keeps in a row: the first one and the latest
     * ones.
     */
    private static final int KEPT_FAILURES = 3;

    /** Lines that the timeline has beyond one for each stage. */
    private static final int EXTRA_NOTES = 48;

    private InstanceTimeline() {}

    /** Returns the timeline with a further line. It may be the same array. */
    public static TimelineNote[] add(TimelineNote[] old, TimelineNote note, int stages) {
        TimelineNote[] notes = old;
        int dropped =
                note.kind() == TimelineNote.Kind.FAILED
                        ? surplusFailure(notes, note.stage())
                        : note.kind() == TimelineNote.Kind.POSTPONED && note.attempt() > 2
                                ? lastPostponement(notes, note.stage())
                                : -1;
        if (dropped < 0 && notes.length >= stages + EXTRA_NOTES) {
            dropped = oldestExpendable(notes);
        }
        if (dropped < 0) {
            notes = Arrays.copyOf(notes, notes.length + 1);
        } else {
            System.arraycopy(notes, dropped + 1, notes, dropped, notes.length - dropped - 1);
        }
        notes[notes.length - 1] = note;
        return notes;
    }

    /**
     * Returns the position of the second failure in the stage's latest row of failures, or -1 if
     * the row is short.
     */
    private static int surplusFailure(TimelineNote[] notes, int stage) {
        int found = 0;
        int second = -1;
        for (int i = notes.length - 1; i >= 0; i--) {
            if (notes[i].stage() == stage && notes[i].kind() != TimelineNote.Kind.POSTPONED) {
                if (notes[i].kind() != TimelineNote.Kind.FAILED) {
                    break;
                }
                found++;
                second = found == KEPT_FAILURES - 1 ? i : second;
            }
        }
        return found >= KEPT_FAILURES ? second : -1;
    }

    /** Returns how often the tasks of a stage have been postponed. */
    public static int postponements(TimelineNote[] notes, int stage) {
        int last = lastPostponement(notes, stage);
        return last < 0 ? 0 : notes[last].attempt();
    }

    private static int lastPostponement(TimelineNote[] notes, int stage) {
        int i = notes.length - 1;
        while (i >= 0
                && (notes[i].stage() != stage || notes[i].kind() != TimelineNote.Kind.POSTPONED)) {
            i--;
        }
        return i;
    }

    private static int oldestExpendable(TimelineNote[] notes) {
        for (int i = 0; i < notes.length / 2; i++) {
            if (notes[i].kind() != TimelineNote.Kind.DONE) {
                return i;
            }
        }
        return 0;
    }
}
