package io.hadron.core.backup;

import io.hadron.core.machine.Invariant;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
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
        /** Hold the commits of all transaction controllers. */
        HOLD,
        /**
         * Read the progress. The ends follow, so they cover all that was confirmed before an ack.
         */
        READ_PROGRESS,
        /** Read each partition's end. */
        READ_ENDS,
        RELEASE,
        /** Copy each partition up to its end. */
        COPY,
        /** Read the ends again, for the passes of key compaction that ran during the copy. */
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
        if (!Objects.equals(before.terms().get(group), term)) {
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
        } else if (end.passEnd() > end(group).settledEnd()) {
            flaw = new Flaw.CompactedBeyond(group);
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

    /** Returns null if the cut is consistent. */
    public @Nullable Flaw check(Survey after) {
        Invariant.check(step == Step.CHECK, "the cut is not complete");
        if (after.schemaVersion() != before.schemaVersion()
                || after.terms().size() != before.terms().size()) {
            return new Flaw.SchemaChanged();
        }
        after.terms().forEach(this::answered);
        return flaw;
    }
}
