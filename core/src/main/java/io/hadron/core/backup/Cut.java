package io.hadron.core.backup;

import io.hadron.core.machine.Invariant;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a consistent cut. The driver carries out each {@link #step}, and reports the
 * answers. After a failed step, the driver releases the hold and starts a new cut.
 *
 * <p>A leader cannot know that it still leads. But only the metadata start a term, so an answer is
 * current if the surveys before and after the cut both name its term.
 */
public final class Cut {
    public static final int ATTEMPTS = 5;

    public enum Step {
        /** Hold the commits of all transaction controllers, and the dead letters of all groups. */
        HOLD,
        /**
         * Read the progress. The ends follow, so they cover all that was confirmed before an ack.
         */
        READ_PROGRESS,
        /** Read each partition's end. */
        READ_ENDS,
        RELEASE,
        /** Take a new survey, and call {@link #confirm}. Then copy each partition up to its end. */
        COPY,
        /**
         * Read the ends again, for the passes of key compaction that ran during the copy. A
         * partition whose copy was complete before the cut may be left out.
         */
        READ_PASSES,
        /** Take a new survey, and call {@link #check}. */
        CHECK
    }

    /** The reason to repeat a cut. */
    public sealed interface Flaw {
        /** Also covers transaction controllers that were created during the cut. */
        record SchemaChanged() implements Flaw {}

        record TermChanged(long group) implements Flaw {}

        /** A record outside the cut may have replaced the last value of a key inside it. */
        record CompactedBeyond(long group) implements Flaw {}
    }

    private final Survey before;
    private final SortedMap<Long, PartitionEnd> ends = new TreeMap<>();
    private final SortedSet<Long> copiedLate = new TreeSet<>();
    private boolean confirmed;
    private Step step = Step.HOLD;
    private @Nullable Flaw flaw;

    public Cut(Survey before) {
        this.before = before;
    }

    public Step step() {
        return step;
    }

    /** Reports that all control groups have answered the present step. */
    public void advance() {
        step =
                switch (step) {
                    case HOLD -> Step.READ_PROGRESS;
                    case READ_PROGRESS -> Step.READ_ENDS;
                    case READ_ENDS -> Step.RELEASE;
                    case RELEASE -> Step.COPY;
                    case COPY -> Step.READ_PASSES;
                    case READ_PASSES, CHECK -> Step.CHECK;
                };
    }

    /**
     * Reports the term in which a leader has answered a hold, a release, or a question for
     * progress.
     */
    public void answered(long group, long term) {
        // A newer control group serves only objects that the point lacks.
        if (before.terms().getOrDefault(group, term) != term) {
            flaw = new Flaw.TermChanged(group);
        }
    }

    /** Reports an answer of {@link Step#READ_ENDS} or {@link Step#READ_PASSES}. */
    public void ended(long group, PartitionEnd end) {
        Invariant.check(
                step == Step.READ_ENDS || step == Step.READ_PASSES,
                "the end of %d came in the wrong step",
                group);
        if (step == Step.READ_ENDS) {
            ends.put(group, end);
        } else {
            copiedLate.add(group);
            if (end.passEnd() > end(group).settledEnd()) {
                flaw = new Flaw.CompactedBeyond(group);
            }
        }
        answered(group, end.term());
    }

    /** Returns the place of the cut in a partition. Its open intents are not part of the point. */
    public PartitionEnd end(long group) {
        return Objects.requireNonNull(ends.get(group));
    }

    /** Returns a flaw that the answers so far show, or null. The driver may give up at once. */
    public @Nullable Flaw flaw() {
        return flaw;
    }

    /**
     * Checks the progress and the ends. Later changes spoil the cut only in partitions that must
     * still be copied.
     */
    public void confirm(Survey after) {
        Invariant.check(step.compareTo(Step.RELEASE) > 0, "the hold is not released");
        confirmed = true;
        if (before.fits(after)) {
            compareTerms(before.terms().keySet(), after);
        } else {
            flaw = new Flaw.SchemaChanged();
        }
    }

    private void compareTerms(Set<Long> groups, Survey after) {
        for (long group : groups) {
            Long term = after.terms().get(group);
            if (term == null) {
                flaw = new Flaw.SchemaChanged();
            } else {
                answered(group, term);
            }
        }
    }

    /** Returns null if the cut is consistent. */
    public @Nullable Flaw check(Survey after) {
        Invariant.check(step == Step.CHECK, "the cut is not complete");
        if (!confirmed) {
            confirm(after);
        }
        compareTerms(copiedLate, after);
        return flaw;
    }
}
