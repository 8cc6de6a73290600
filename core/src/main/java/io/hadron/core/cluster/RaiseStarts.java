package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.Range;
import java.util.List;

/**
 * Leaders delete the records below an offset in dense partitions, which exist from feature level 17
 * on. A start never falls, so a repetition does no harm. The outcome is a {@link
 * MetadataOutcome.EstablishedReported}: it accepts the entries whose term is the current one.
 */
public record RaiseStarts(List<Start> starts) implements MetadataCommand {
    /** The new first offset of a partition, and the term of the leader that has chosen it. */
    public record Start(ControlGroupId group, long term, long offset) {}

    public RaiseStarts {
        Range.check("starts", starts.size(), 0, MAX_BATCH);
        starts = List.copyOf(starts);
    }
}
