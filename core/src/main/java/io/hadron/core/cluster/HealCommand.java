package io.hadron.core.cluster;

import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Range;

/** The steps of self-healing. Each writes an audit record. Repeating a command changes nothing. */
public sealed interface HealCommand extends MetadataCommand {
    @Override
    default LevelNeed levelNeed() {
        return LevelNeed.ofCommand("healing and maintenance need", FeatureLevel.SURVIVAL);
    }

    /** The time on the sender's clock, in milliseconds since 1970. */
    long timeMs();

    /**
     * Cordons an absent node, and lets its replicas be rebuilt. Refused if the node has returned,
     * or an obstacle has come up.
     */
    record Begin(NodeId node, long session, long timeMs) implements HealCommand {}

    /** Records that a node stays a member, because it has the only copy of some data. */
    record Keep(NodeId node, long timeMs) implements HealCommand {}

    /** Ends the healing of a node, which keeps its remaining replicas. */
    record CallOff(NodeId node, long timeMs) implements HealCommand {}

    /**
     * Removes a node. Refused while it holds a replica, during maintenance, and after its return.
     */
    record Finish(NodeId node, long timeMs) implements HealCommand {}

    /**
     * Announces maintenance, in place of an earlier announcement.
     *
     * @param untilMs the end, in milliseconds since 1970; 0 ends the maintenance now
     */
    record Announce(long untilMs, String reason, long timeMs) implements HealCommand {
        public Announce {
            Range.check("length of a reason", reason.length(), 0, AuditRecord.MAX_REASON);
        }
    }
}
