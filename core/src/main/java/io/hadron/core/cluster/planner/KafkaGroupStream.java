package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Plans the system stream with the members and offsets of Kafka's consumer groups. */
public final class KafkaGroupStream {
    public static final QualifiedName NAME = SystemStreams.KAFKA_GROUPS;

    /**
     * Spreads evenly over 1, 2, 3, 4 and 6 nodes. A change would move groups from their offsets.
     */
    public static final int PARTITIONS = 12;

    /** A new coordinator reads the whole partition, so replaced records must go soon. */
    private static final Retention RETENTION =
            Retention.COMPACTED.compacted(Duration.ofSeconds(10), Duration.ofHours(1));

    private KafkaGroupStream() {}

    /** Returns the partition of a group. Kafka's coordinator library computes the same. */
    public static int partitionOf(String groupId) {
        int hash = groupId.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash % PARTITIONS);
    }

    /** Returns the control group of a partition, or null before the stream exists. */
    public static @Nullable ControlGroup partition(MetadataView view, int index) {
        SchemaObject.StreamInfo stream = view.stream(NAME);
        return stream == null ? null : view.controlGroup(ControlGroupKind.SPC, stream.id(), index);
    }

    /** Returns the change that creates the stream. */
    public static ChangeSet creation(MetadataView view) {
        return SystemStreams.creation(
                List.of(
                        SystemStreams.stream(
                                NAME, PARTITIONS, SystemStreams.possible(view), RETENTION)),
                view.schemaVersion());
    }
}
