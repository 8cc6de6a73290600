package io.hadron.operations.backup.restore;

import io.hadron.core.model.Dedupe;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream of the cluster that a restore fills.
 *
 * @param saved its records; null if it stays empty
 * @param ids the kind of its ids, if the point has those of deleted records; else null
 */
record Mirror(
        String name,
        long id,
        @Nullable SavedStream saved,
        Dedupe.@Nullable IdKind ids,
        boolean dense) {

    Mirror(String name, long id, @Nullable SavedStream saved, Dedupe.@Nullable IdKind ids) {
        this(name, id, saved, ids, false);
    }

    /** Returns the end of the restored records in each partition. */
    List<Long> ends() {
        return saved == null
                ? List.of()
                : saved.partitions().stream().map(SavedPartition::end).toList();
    }
}
