package io.hadron.control.consumer;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node has given up the consumer groups of a partition, and why. Their log goes on,
 * since the leader counts this replica for commits. Shard thread only, except {@link #reason}.
 */
final class GivenUpGroups {
    private static final Logger LOG = LoggerFactory.getLogger(GivenUpGroups.class);
    private static final long LEAVE_MS = 60_000;
    private static final long MAX_LEAVE_MS = 3_600_000;

    private final PartitionPlace place;
    private final ReplicaLog log;
    private final Shard shard;
    private final HeapAccount heap;
    private volatile @Nullable StopReason reason;

    /** The groups and pipelines that are ahead of the partition. */
    private volatile List<String> ahead = List.of();

    private long leaveMs = LEAVE_MS;

    GivenUpGroups(PartitionPlace place, ReplicaLog log, HeapAccount heap) {
        this.place = place;
        this.log = log;
        this.shard = log.shard();
        this.heap = heap;
    }

    /** Any thread. */
    @Nullable StopReason reason() {
        StopReason lasting = reason;
        return lasting == null && !ahead.isEmpty() ? StopReason.LOG_LOST : lasting;
    }

    /** Gives the groups up until {@link #deleted}. Another node would find the same logs. */
    void untilDeleted(List<String> readers) {
        ahead = readers;
        LOG.error("the consumer groups of {} {}", place, text(StopReason.LOG_LOST));
    }

    void deleted() {
        ahead = List.of();
    }

    /** Gives the groups up: this node's log cannot serve them, but another node may. */
    void because(StopReason why, @Nullable RuntimeException found) {
        if (reason == null) {
            reason = why;
            LOG.error("the consumer groups of {} {}", place, text(why), found);
            log.leaveToAnother();
            if (why == StopReason.DAMAGED || why == StopReason.CONTRADICTED) {
                log.useless("its records cannot be replayed (" + why + ")");
            }
        }
    }

    /** The log has stopped and has reported the reason. */
    void logStopped(StopReason why) {
        reason = why.needsOperator() ? why : reason;
    }

    /**
     * The cluster has chosen this node to lead the groups that it has given up. It asks for another
     * leader again, at growing intervals, since there may be none.
     */
    void chosen() {
        shard.schedule(
                leaveMs,
                () -> {
                    if (reason != null && log.isServing()) {
                        log.leaveToAnother();
                    }
                });
        leaveMs = Math.min(2 * leaveMs, MAX_LEAVE_MS);
    }

    /** The failure for clients. */
    Failure failure(StopReason why) {
        return Failures.of(
                why == StopReason.CONTRADICTED
                                || why == StopReason.DEFECT
                                || why == StopReason.TOO_LARGE
                        ? ErrorCode.UNAVAILABLE
                        : ErrorCode.STORAGE_DAMAGED,
                "the consumer groups of " + place + " " + text(why));
    }

    private String text(StopReason why) {
        return switch (why) {
            case LOG_LOST, DIVERGED_BELOW_COMMIT ->
                    ahead.isEmpty()
                            ? "are not served, because their log has lost records. Restore a backup of the data directory, or delete the stream"
                            : "are ahead of the partition, which has lost records; they are not served. Delete and create again: "
                                    + String.join(", ", ahead);
            case DAMAGED ->
                    "are not served by this node: their log is damaged here and cannot be read until its"
                            + " copy is replaced from another node. Without another node, restore a backup of the data"
                            + " directory, or delete the stream";
            case CONTRADICTED ->
                    "are not served by this node until its copy of their log is replaced from another node, or the node is"
                            + " restarted: that log contradicts itself. Look for a node of another"
                            + " version, and report it as a defect";
            case DEFECT ->
                    "are not served by this node until it is restarted: an input led to an impossible state, and"
                            + " had no effect. Report it as a defect";
            case TOO_LARGE ->
                    "are not served by this node until it is restarted with more heap: their state is larger"
                            + " than it can hold. Set HADRON_HEAP="
                            + heap.neededHeap();
            case DEPOSED, ESTABLISH_REFUSED, NOT_COUNTED, DELETED, STORAGE_FAILED, SHUTDOWN ->
                    "are not served here";
        };
    }
}
