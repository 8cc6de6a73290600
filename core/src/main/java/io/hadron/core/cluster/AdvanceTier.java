package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.Range;
import io.hadron.core.tier.TierRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leaders replace the rows of their partitions. The outcome is a {@link
 * MetadataOutcome.EstablishedReported}. It accepts a step of the current term if the row is {@code
 * next} afterwards, so a repetition is accepted too, and changes nothing.
 */
public record AdvanceTier(List<Step> steps) implements TierCommand {
    /**
     * @param previous the row that the leader knows; null if the partition has none
     */
    public record Step(ControlGroupId group, long term, @Nullable TierRow previous, TierRow next) {}

    public AdvanceTier {
        Range.check("steps", steps.size(), 0, MAX_BATCH);
        steps = List.copyOf(steps);
    }
}
