package io.hadron.control.pipeline;

import io.hadron.control.shard.HeapAccount;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.view.PipelineView;

/**
 * Bounds the records that one pipeline keeps in its log, if its namespace has a disk quota. The
 * open instances of the namespace may take the quota's size on each node, and so may the ended
 * ones. Beyond that, only a pipeline below its equal part grows. Shard thread only.
 */
final class DiskAllowance {
    private static final long LEAST_BYTES = 64L << 20;
    private static final long NO_QUOTA = Long.MAX_VALUE;

    /** Clients that wait for an instance fetch its outputs from the history. */
    private static final int LEAST_HISTORY = 16;

    private final PipelineWriter writer;

    /**
     * The size of the history when the namespace last had room; -1 = not known yet. The history
     * keeps this size, so that a new quota or an upgrade deletes nothing.
     */
    private long grownToBytes = -1;

    DiskAllowance(PipelineWriter writer) {
        this.writer = writer;
    }

    private static long bytes(PipelineWriter writer) {
        SchemaObject.NamespaceInfo namespace =
                writer.metadata().namespace(writer.partition.place().name().namespace());
        // A rolling restart must stop no pipeline. The upgrade lists those that it concerns.
        return namespace == null
                        || namespace.maxDisk() == null
                        || writer.metadata().featureLevel() < FeatureLevel.SAFE_DEFAULTS
                ? NO_QUOTA
                : Math.max(LEAST_BYTES, namespace.maxDisk().bytes());
    }

    /** Tells whether a pipeline must start no further instance. */
    static boolean isUsedUp(ObjectId pipeline, PipelineWriter writer) {
        long allowed = bytes(writer);
        if (allowed == NO_QUOTA) {
            return false;
        }
        HeapAccount.Payloads all = writer.partition.heap().namespacePayloads();
        return all.openBytes() > allowed
                && writer.view.openPayloadBytes(pipeline) > allowed / Math.max(1, all.pipelines());
    }

    /** Returns how many ended instances the pipeline may keep. */
    int historyKept(PipelineView view) {
        long own = view.pipeline.instances.historyPayloadBytes();
        long allowed = bytes(writer);
        HeapAccount.Payloads all =
                allowed == NO_QUOTA ? null : writer.partition.heap().namespacePayloads();
        if (all == null || grownToBytes < 0) {
            grownToBytes = own;
            return Integer.MAX_VALUE;
        }
        if (all.historyBytes() <= allowed) {
            // The namespace's sum may lack the instances that have just ended.
            grownToBytes = Math.min(own, Math.max(grownToBytes, allowed));
            return Integer.MAX_VALUE;
        }
        long most = Math.max(grownToBytes, allowed / Math.max(1, all.pipelines()));
        int count = view.pipeline.instances.history().size();
        return own <= most
                ? Integer.MAX_VALUE
                : Math.max(LEAST_HISTORY, (int) ((double) most / own * count));
    }
}
