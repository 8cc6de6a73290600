package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import java.util.List;

/** Plans the system stream whose partitions hold the logs of the transaction controllers. */
public final class TransactionStream {
    public static final QualifiedName NAME = SystemStreams.TRANSACTIONS;

    /** Spreads evenly over 1, 2, 3, 4 and 6 nodes. */
    private static final int PARTITIONS = 12;

    /** The state is stored beside the log, so the log only serves replicas that are behind. */
    private static final Retention RETENTION = new Retention(null, DataSize.ofMib(4));

    private TransactionStream() {}

    /** Returns the change that creates the stream. */
    public static ChangeSet creation(MetadataView view) {
        return changes(PARTITIONS, SystemStreams.possible(view), view.schemaVersion());
    }

    /**
     * Returns the change that gives the stream this shape, unless the schema has changed since the
     * version.
     */
    public static ChangeSet changes(int partitions, int replicas, long schemaVersion) {
        return SystemStreams.creation(
                List.of(SystemStreams.stream(NAME, partitions, replicas, RETENTION)),
                schemaVersion);
    }
}
