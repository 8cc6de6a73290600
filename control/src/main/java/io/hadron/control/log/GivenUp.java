package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationInput.Designated;
import io.hadron.core.replication.StopReason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records whether and why a control group has stopped on this node. Logs the reason once, with
 * advice for the operator, and asks the controller for another leader. Shard thread only, except
 * {@link #reason()}.
 */
final class GivenUp {
    private static final Logger LOG = LoggerFactory.getLogger(GivenUp.class);

    private static final long REPEAT_MS = 1_000;
    private static final long LONGEST_REPEAT_MS = 60_000;

    private final long group;
    private final NodeId self;
    private final TermReports reports;
    private final Shard shard;
    private @Nullable Designated told;
    private @Nullable RuntimeException unreadable;
    private volatile @Nullable StopReason reason;

    private boolean closed;

    GivenUp(long group, NodeId self, TermReports reports, Shard shard) {
        this.group = group;
        this.self = self;
        this.reports = reports;
        this.shard = shard;
    }

    /** Records that the data on disk cannot be decoded. Only the first error is kept. */
    void unreadable(RuntimeException why) {
        unreadable = unreadable == null ? why : unreadable;
    }

    /**
     * Records the controller's latest designation.
     *
     * @return the error found when the group was opened, if it has not been reported yet
     */
    @Nullable RuntimeException designated(Designated designation) {
        told = designation;
        return reason == null ? unreadable : null;
    }

    /** The term of the latest designation; 0 if there is none. */
    long toldTerm() {
        return told == null ? 0 : told.term();
    }

    @Nullable StopReason reason() {
        return reason;
    }

    /**
     * Records that the group has stopped here.
     *
     * @param found the underlying error, or null if the reason says enough
     */
    void stopped(StopReason why, @Nullable RuntimeException found) {
        if (reason != null || !why.needsOperator()) {
            return;
        }
        reason = why;
        LOG.error("control group {}: {}", group, advice(why), found);
        leave(toldTerm(), REPEAT_MS);
    }

    /**
     * Repeats the request until a later term is designated. If that term is never established,
     * other nodes notice.
     */
    private void leave(long term, long repeatMs) {
        if (!closed && toldTerm() == term && leaveToAnother()) {
            shard.schedule(repeatMs, () -> leave(term, Math.min(2 * repeatMs, LONGEST_REPEAT_MS)));
        }
    }

    /**
     * Asks for another leader if this node is the designated one.
     *
     * @return whether it is
     */
    boolean leaveToAnother() {
        boolean leads = told != null && told.leader().equals(self);
        if (leads) {
            reports.leaderGaveUp(group, toldTerm());
        }
        return leads;
    }

    void close() {
        closed = true;
    }

    private static String advice(StopReason reason) {
        return switch (reason) {
            case LOG_LOST ->
                    "the log of its last established term is missing on disk; the group"
                            + " is not served. Acknowledged data is lost: restore a backup of the"
                            + " data directory, or delete the stream";
            case DIVERGED_BELOW_COMMIT ->
                    "the leader's log differs from this replica's in committed entries."
                            + " Nothing was deleted; this replica has stopped. Keep the data"
                            + " directories of all nodes of the group, and report this as a defect";
            case DAMAGED ->
                    "its data on this node is damaged; this replica has stopped. It is"
                            + " replaced from the other replicas if there are enough of them;"
                            + " otherwise restore a backup of the data directory, or delete the"
                            + " stream";
            case CONTRADICTED ->
                    "another node sent contradictory data; this replica has stopped"
                            + " until this node is restarted. Other groups are not affected. Look"
                            + " for a node whose data directory was copied or whose version"
                            + " differs, and report this as a defect";
            case DEFECT ->
                    "a request led to an impossible state and was not carried out; this"
                            + " replica has stopped until this node is restarted. Other groups are"
                            + " not affected. Report this as a defect";
            case TOO_LARGE ->
                    "its state does not fit into"
                            + " this node's heap; this replica has stopped. Restart the node with"
                            + " more heap (HADRON_HEAP)";
            case DEPOSED, ESTABLISH_REFUSED, NOT_COUNTED, DELETED, STORAGE_FAILED, SHUTDOWN -> "";
        };
    }
}
