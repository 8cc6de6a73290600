package io.hadron.links;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.mirror.CopyInput;
import io.hadron.core.mirror.SourceSight;
import io.hadron.proto.batch.Continuity;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One look at the metadata of a source, and the way to the cluster that has answered. */
interface SourceLook {
    /** One partition of a mirror. */
    record Place(Mirror mirror, int partition) {}

    /** What a mirror takes from its source, besides the pin and the partitions. */
    record Shape(int recordBytes, boolean dense) {}

    /** The reading of one attempt. It passes its events to the copy, on the link thread. */
    interface Feed {
        /** Returns the term in which the source has proven continuity, or -1. Any thread. */
        long term();

        void close();
    }

    /** Attempts end when a later look has another connection. */
    Object connection();

    SourceSight sight(Mirror mirror);

    /** Returns null if the source shows no such stream. */
    @Nullable Shape shape(Mirror mirror);

    CopyInput.Verdict judge(Mirror mirror, int partition);

    /** Returns true if the link leads to this cluster, and the mirror's sources back to itself. */
    default boolean isCycle(Mirror mirror, MetadataView own) {
        return false;
    }

    /** Returns true if the copy reads from a replaced leader, which may never say so. */
    default boolean outdates(PartitionCopy copy) {
        return false;
    }

    int leaders();

    /** Begins the present attempt of an admitted copy. Link thread only. */
    Feed read(PartitionCopy copy, Continuity proof, int windowBytes);

    /** Reads the ends of admitted partitions; -1 = no leader has answered. Blocks. */
    List<Long> endsOf(List<Place> places);

    /** Reads the progress of the groups on the sources of these mirrors. Blocks. */
    Function<LedMirror, SourceProgress> progress(List<MirrorProgress> mirrors);
}
