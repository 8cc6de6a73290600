package io.hadron.core.mirror;

/** The orders of a {@link CopyMachine} to its driver. */
public sealed interface CopyEffect {
    /** Ask the mirror for its end, its proof and its term. */
    record Locate(long attempt) implements CopyEffect {}

    /** Open a channel at the source with that proof. */
    record Read(long attempt) implements CopyEffect {}

    /** Append the batches of this step's push to the mirror, in that term. */
    record Import(long attempt) implements CopyEffect {}

    /** Close the channel, and drop the batches that wait. */
    record Close() implements CopyEffect {}

    /** Store the stop in the metadata. Repeat the command until the metadata show it. */
    record Stop(CopyState state, String problem) implements CopyEffect {}

    /** Report that the source had deleted offsets before they were copied. */
    record Lost(long offsets) implements CopyEffect {}

    /** Audit that the copy goes on without a checked proof. */
    record Unproven(String reason) implements CopyEffect {}
}
