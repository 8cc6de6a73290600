package io.hadron.core.pipeline.model;

/** The flags of a {@code StageRun}, from feature level 13 on. Their bits are stored. */
public enum StageRunFlag {
    /** An attempt before the last retry or redrive may have had its effect. */
    TRIED(1),
    /** See {@link PipelineEntry.Fact#LENT}. */
    LENT(2),
    /** An attempt that is not counted may still run. */
    INTERRUPTED(4),
    /** See {@link PipelineEntry.Fact#PULLED}. */
    PULLED(8),
    REJECTED(16),
    /** An operator gave the result. */
    RESOLVED(32),
    /** The run is parked only until its instance may become a dead letter. */
    LETTER(64),
    /** A compensation that lacks an input or a call, and runs if an operator retries it. */
    WITHHELD(128),
    /** The result came while the run was parked. */
    REOPENED(256),
    /** See {@link PipelineEntry.Fact#MAY_SLEEP}. From feature level 19 on, like the next ones. */
    MAY_SLEEP(512),
    /** A handler has returned, but its result was unusable or came too late. */
    HAD_EFFECT(1024),
    /** All failed attempts were postponements beyond their bound. */
    HARMLESS(2048),
    /** The run has its result, and is parked because that asks for a round beyond {@code max}. */
    AT_MAX(4096),

    /** See {@link PipelineEntry.Fact#AHEAD}. */
    AHEAD(8192),

    /** A handler has postponed the run, which moved its {@code sinceMs}. From level 20 on. */
    POSTPONED(16384),

    /** A call has failed at feature level 20 or later, so its renewals rest on no guess. */
    NO_GUESS(32768);

    public final int bit;

    StageRunFlag(int bit) {
        this.bit = bit;
    }
}
