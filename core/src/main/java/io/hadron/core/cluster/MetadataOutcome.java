package io.hadron.core.cluster;

import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.Problem;
import java.util.List;

/** The answer to a command. A refused command changes nothing. */
public sealed interface MetadataOutcome {
    /**
     * The node has started as a member.
     *
     * @param newTerms the number of control groups that the node leads in a new term
     */
    record NodeAccepted(long session, int newTerms) implements MetadataOutcome {}

    /**
     * The node has an id.
     *
     * @param repeated whether it was registered before
     */
    record NodeRegistered(NodeId node, boolean repeated) implements MetadataOutcome {}

    /**
     * The nodes that are down now, and the terms of their successors. Nodes that have started again
     * since are not listed.
     */
    record NodesDown(List<NodeId> nodes, TermsStarted terms) implements MetadataOutcome {
        public NodesDown {
            nodes = List.copyOf(nodes);
        }
    }

    /** The node after the change. */
    record NodeUpdated(NodeInfo node) implements MetadataOutcome {}

    /**
     * The node was removed.
     *
     * @param repeated whether it was removed before
     */
    record NodeGone(NodeId node, boolean repeated) implements MetadataOutcome {}

    /** The control groups that began a term, and the refused changes. */
    record TermsStarted(List<MetadataCommand.GroupTerm> started, List<Refusal> refused)
            implements MetadataOutcome {
        public TermsStarted {
            started = List.copyOf(started);
            refused = List.copyOf(refused);
        }
    }

    /** The control groups whose learners changed, and the refused changes. */
    record LearnersSet(List<ControlGroupId> changed, List<Refusal> refused)
            implements MetadataOutcome {
        public LearnersSet {
            changed = List.copyOf(changed);
            refused = List.copyOf(refused);
        }
    }

    /**
     * A refused change of one control group.
     *
     * @param term the current term; 0 if there is no such control group
     */
    record Refusal(ControlGroupId group, long term, RefusalReason reason) {}

    /** The reason for refusing a change of a control group. */
    enum RefusalReason {
        UNKNOWN_GROUP,
        /** The expected term is not the current one. */
        STALE_TERM,
        /** The new leader is not a counted member of both the new and the last established set. */
        LEADER_NOT_COUNTED,
        /** The new leader is down, or is not a node of the cluster. */
        LEADER_NOT_UP,
        /** The present leader is up. */
        LEADER_IS_UP,
        /** A learner that has not caught up would count. */
        NOT_CAUGHT_UP,
        /** Less than a majority of the new set would count. */
        NO_MAJORITY,
        /** A new replica is not a node of the cluster. */
        UNKNOWN_NODE,
        /** A counted member would become a learner within a term. */
        COUNTED_MEMBER,
        /** There are too few or too many replicas or learners, or a node appears twice. */
        BAD_SET
    }

    /** The number of reports that were accepted. */
    record CaughtUpReported(int accepted) implements MetadataOutcome {}

    /** The new terms of the control groups that continue with one copy. */
    record RecoveryForced(List<MetadataCommand.GroupTerm> groups) implements MetadataOutcome {
        public RecoveryForced {
            groups = List.copyOf(groups);
        }
    }

    /**
     * The change set was applied.
     *
     * @param version of the metadata that first contained the change set
     * @param repeated whether an earlier command with the same request id applied it
     */
    record ChangeSetApplied(long version, List<AppliedChange> changes, boolean repeated)
            implements MetadataOutcome {
        public ChangeSetApplied {
            changes = List.copyOf(changes);
        }
    }

    /**
     * The control groups whose current term is established, and those whose report was refused,
     * with their current term.
     */
    record EstablishedReported(
            List<ControlGroupId> accepted, List<MetadataCommand.GroupTerm> refused)
            implements MetadataOutcome {
        public EstablishedReported {
            accepted = List.copyOf(accepted);
            refused = List.copyOf(refused);
        }
    }

    /**
     * The feature level before and after the command. Both are equal if the level was already
     * reached.
     */
    record LevelRaised(int from, int to) implements MetadataOutcome {}

    /** The ids {@code first} to {@code first + count - 1} are reserved for the sender. */
    record ProducerIdsAllocated(long first, int count) implements MetadataOutcome {}

    /** The number of purges that were still open. */
    record PurgesConfirmed(int count) implements MetadataOutcome {}

    /**
     * An {@link AccessCommand}, or another command without a result of its own, has taken effect.
     *
     * @param version a version of the metadata that contains the effect
     * @param repeated true if nothing was left to do
     */
    record AccessChanged(long version, boolean repeated) implements MetadataOutcome {}

    /** The command was refused, for one or more reasons. */
    record Rejected(List<Problem> problems) implements MetadataOutcome {
        public Rejected {
            problems = List.copyOf(problems);
            if (problems.isEmpty()) {
                throw new IllegalArgumentException("a refusal needs a reason");
            }
        }
    }
}
