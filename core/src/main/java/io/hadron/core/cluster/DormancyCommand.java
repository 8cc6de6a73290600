package io.hadron.core.cluster;

import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Range;
import java.util.List;

/**
 * Commands on dormant partitions. They need feature level 16, and skip entries that are outdated.
 */
public sealed interface DormancyCommand extends MetadataCommand {
    @Override
    default LevelNeed levelNeed() {
        return LevelNeed.ofCommand("dormant partitions need", FeatureLevel.JOURNAL);
    }

    /**
     * A leader marks partitions as dormant. A late repetition may mark one that is in use again;
     * its replicas then wake it.
     *
     * @param schemaVersion the last change of the schema that the partitions have carried out
     */
    record MarkDormant(NodeId leader, long session, long schemaVersion, List<Idle> partitions)
            implements DormancyCommand {
        public MarkDormant {
            Range.check("partitions", partitions.size(), 0, MAX_BATCH);
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * An unused partition.
     *
     * @param consumersEnd the end of its consumer log; 0 if it has none
     */
    record Idle(ControlGroupId group, long term, long end, long consumersEnd, long dueMs) {}

    /**
     * Removes the marks of partitions. One that has lost its leader begins a term. A repetition
     * does no harm.
     */
    record Wake(List<ControlGroupId> groups) implements DormancyCommand {
        public Wake {
            Range.check("groups", groups.size(), 0, MAX_BATCH);
            groups = List.copyOf(groups);
        }
    }
}
