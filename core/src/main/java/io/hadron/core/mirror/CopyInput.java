package io.hadron.core.mirror;

/** The events of one partition's copy. The machine ignores those of an earlier attempt. */
public sealed interface CopyInput {
    /**
     * The result of a look at the source's metadata. Drivers look again while the machine waits.
     */
    sealed interface Verdict extends CopyInput {}

    /** The source's cluster and stream are the pinned ones. */
    record Admitted() implements Verdict {}

    /**
     * A stop ends a running attempt too. Other states only explain the wait for the next attempt.
     */
    record Barred(CopyState state, String problem) implements Verdict {}

    /** The mirror has reported its committed end outside an attempt, for the status. */
    record Found(long end, long lostOffsets) implements CopyInput {}

    /** The mirror has got its first source, or another one. */
    record SourceChanged() implements CopyInput {}

    /** The copy has to wait for the mirror's uploads to its tier; an empty cause ends the wait. */
    record Uploads(String cause) implements CopyInput {}

    /** An answer to an effect. */
    sealed interface OfAttempt extends CopyInput {
        long attempt();
    }

    /** The mirror has reported its committed end, before the first batch or after an import. */
    record Stored(long attempt, long end, long lostOffsets) implements OfAttempt {}

    /**
     * The source has accepted the proof of continuity.
     *
     * @param unproven why the source could not check the proof; empty = it is checked
     */
    record Opened(long attempt, String unproven) implements OfAttempt {}

    /**
     * The source has sent its committed end, and the batches from {@code offset} up to {@code
     * next}.
     *
     * @param sourceFirst the first offset that the source still has
     * @param neverWritten whether an end of 0 is that of an empty dense stream
     * @param tierWait why the source waits for its tier; empty = it does not
     */
    record Pushed(
            long attempt,
            long offset,
            long next,
            long sourceEnd,
            long sourceFirst,
            boolean neverWritten,
            String tierWait)
            implements OfAttempt {

        /** A push of a spaced source. */
        public Pushed(long attempt, long offset, long next, long sourceEnd, long sourceFirst) {
            this(attempt, offset, next, sourceEnd, sourceFirst, false, "");
        }
    }

    /** The channel from the source has ended, or did not open. */
    record SourceFailed(long attempt, CopyState state, String problem) implements OfAttempt {}

    /** The mirror has refused a request, for example with a full disk. */
    record MirrorFailed(long attempt, String problem) implements OfAttempt {}
}
