package io.hadron.core.cluster;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Labels;
import io.hadron.core.model.LevelNeed;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Tombstone.Purge;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The commands that change metadata. Each may be sent again after an unknown outcome; its own text
 * says with what effect.
 */
public sealed interface MetadataCommand
        permits AccessCommand,
                DormancyCommand,
                HealCommand,
                MirrorCommand,
                RaiseStarts,
                ResizeStreams,
                TierCommand,
                MetadataCommand.RegisterNode,
                MetadataCommand.NodeStarted,
                MetadataCommand.NodesLost,
                MetadataCommand.NodeReachable,
                MetadataCommand.SetNodeMode,
                MetadataCommand.SetNodeProperties,
                MetadataCommand.RemoveNode,
                MetadataCommand.StartTerms,
                MetadataCommand.SetLearners,
                MetadataCommand.ReportCaughtUp,
                MetadataCommand.ForceRecovery,
                MetadataCommand.ForceController,
                MetadataCommand.ApplyChangeSet,
                MetadataCommand.ReportEstablished,
                MetadataCommand.RaiseLevel,
                MetadataCommand.ConfigureKafkaGroup,
                MetadataCommand.PauseSchedule,
                MetadataCommand.AllocateProducerIds,
                MetadataCommand.ConfirmPurges {
    /** The most entries in one batched command. */
    int MAX_BATCH = 20_000;

    /**
     * The entries of one command for a change of many groups. The controller's leader steps down if
     * one command takes seconds to apply, and its successor would plan the same changes again.
     */
    int STEP = 2_000;

    /** Returns the level below which the command is refused, or null. Documents have their own. */
    default @Nullable LevelNeed levelNeed() {
        return null;
    }

    /** Splits entries into the parts of one command each. */
    static <T> List<List<T>> steps(List<T> entries) {
        List<List<T>> steps = new ArrayList<>();
        for (int i = 0; i < entries.size(); i += STEP) {
            steps.add(entries.subList(i, Math.min(entries.size(), i + STEP)));
        }
        return steps;
    }

    /**
     * Registers a new node and gives it an id. The same store id always gets the same id. The node
     * holds no replicas until it has started.
     *
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record RegisterNode(UUID clusterId, UUID storeId, NodeProfile profile, long timeMs)
            implements MetadataCommand {}

    /**
     * A node's process has started. Control groups that the node led begin a new term: another
     * counted member that is up leads it, or the node itself if there is none. A raised incarnation
     * makes the node a learner of all its control groups, since its store may lack acknowledged
     * data. Exception: the node goes on leading control groups that only it holds, if they may lack
     * only unsynced writes; an audit record says so. Repeating the command with the same session
     * changes nothing.
     *
     * @param session above every earlier session of the node: {@code last known + 1}
     * @param incarnation of the store; raised when the store has lost acknowledged data
     * @param onlyUnsynced whether the incarnation was raised only because the machine went down
     *     without having synced every write, as its sync mode allows
     * @param unsure whether the store may have lost its last acknowledged write. All its control
     *     groups then begin a term whose recovery needs another witness
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record NodeStarted(
            UUID clusterId,
            NodeId node,
            NodeProfile profile,
            UUID storeId,
            long session,
            long incarnation,
            boolean onlyUnsynced,
            boolean unsure,
            long timeMs)
            implements MetadataCommand {

        /** A start after which a raised incarnation means any loss of data. */
        public NodeStarted(
                UUID clusterId,
                NodeId node,
                NodeProfile profile,
                UUID storeId,
                long session,
                long incarnation,
                long timeMs) {
            this(clusterId, node, profile, storeId, session, incarnation, false, false, timeMs);
        }

        /** A start with the first incarnation and only a client address. */
        public NodeStarted(
                UUID clusterId,
                NodeId node,
                String address,
                UUID storeId,
                long session,
                long timeMs) {
            this(clusterId, node, NodeProfile.of(address), storeId, session, 1, timeMs);
        }

        public NodeStarted {
            if (session < 1 || incarnation < 1) {
                throw new IllegalArgumentException("sessions and incarnations count from 1");
            }
        }
    }

    /**
     * Marks nodes as down and names new leaders for the control groups that they led. A node with a
     * later session is left alone: it has started again. A new leader takes effect only if the
     * present leader is down. Repeating the command changes nothing.
     */
    record NodesLost(List<LostNode> nodes, List<NewLeader> leaders) implements MetadataCommand {
        public NodesLost {
            nodes = bounded(nodes);
            leaders = bounded(leaders);
        }
    }

    /** A node's process that cannot be reached. */
    record LostNode(NodeId node, long session) {}

    /** A leader for the term after {@code expectedTerm}. */
    record NewLeader(ControlGroupId group, long expectedTerm, NodeId leader) {}

    /**
     * A lost node can be reached again, with the same process. Repeating the command changes
     * nothing.
     */
    record NodeReachable(NodeId node, long session) implements MetadataCommand {}

    /**
     * Sets the mode of a node: active, cordoned or draining. Repeating the command changes nothing.
     */
    record SetNodeMode(NodeId node, NodeMode mode) implements MetadataCommand {}

    /**
     * Sets properties of a node, in place of those in its configuration. Repeating the command
     * changes nothing.
     *
     * @param properties the properties to change; an empty value removes one
     */
    record SetNodeProperties(NodeId node, SortedMap<String, String> properties)
            implements MetadataCommand {
        public SetNodeProperties {
            properties = new Labels(properties).values();
        }
    }

    /**
     * Removes a node permanently. Its id is never used again. The command is refused if data would
     * be lost, with a list of the losses, and while the node is up and holds replicas. Repeating
     * the command changes nothing.
     *
     * @param acceptLoss remove the node in spite of losses, and record them
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record RemoveNode(NodeId node, boolean acceptLoss, String reason, long timeMs)
            implements MetadataCommand {}

    /**
     * Starts terms with other leaders or replica sets, or with the same ones. Each change is
     * accepted or refused on its own. Repeating the command changes nothing, since the expected
     * terms have ended.
     */
    record StartTerms(List<TermChange> changes) implements MetadataCommand {
        public StartTerms {
            changes = bounded(changes);
        }
    }

    /**
     * The term after {@code expectedTerm} of a partition's control group and of its consumers'
     * control group. Naming either of them changes both.
     *
     * @param leader a counted member of this term and of the last established set
     * @param replicas new members must be learners that have caught up
     * @param learners a member may be left out only if it has caught up
     * @param known the learners of the metadata that the sender used. One of them may count again
     *     by now, within the same term. From feature level 3 on it then goes on counting.
     */
    record TermChange(
            ControlGroupId group,
            long expectedTerm,
            NodeId leader,
            List<NodeId> replicas,
            List<NodeId> learners,
            List<NodeId> known) {
        public TermChange {
            replicas = List.copyOf(replicas);
            learners = List.copyOf(learners);
            known = List.copyOf(known);
        }

        /** The term after the given one. */
        public static TermChange after(
                ControlGroup now, NodeId leader, List<NodeId> replicas, List<NodeId> learners) {
            return new TermChange(now.id(), now.term(), leader, replicas, learners, now.learners());
        }

        /** A term with the same replicas and learners. */
        public static TermChange leader(ControlGroup now, NodeId leader) {
            return after(now, leader, now.replicas(), now.learners());
        }
    }

    /** Adds and removes learners within a term. Each change is accepted or refused on its own. */
    record SetLearners(List<LearnerChange> changes) implements MetadataCommand {
        public SetLearners {
            changes = bounded(changes);
        }
    }

    /**
     * The learners of a partition's control group and of its consumers' control group.
     *
     * @param learners all learners; a member may be left out only if it has caught up, and a
     *     counted member cannot become a learner
     */
    record LearnerChange(ControlGroupId group, long expectedTerm, List<NodeId> learners) {
        public LearnerChange {
            learners = List.copyOf(learners);
        }
    }

    /**
     * A leader reports learners that hold everything committed in its established term. A member
     * counts as soon as it has caught up with both control groups of its partition. Repeating the
     * command changes nothing.
     */
    record ReportCaughtUp(NodeId leader, List<CaughtUp> learners) implements MetadataCommand {
        public ReportCaughtUp {
            learners = bounded(learners);
        }
    }

    record CaughtUp(ControlGroupId group, long term, NodeId replica) {}

    /**
     * Gives up the majority of a partition's established set and continues with the copy of one
     * node, whatever that copy holds. Refused while a majority is up. An audit record is written.
     * Repeating the command with the same time changes nothing, and succeeds again.
     *
     * @param leader a node that is up and holds the control group
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record ForceRecovery(
            ControlGroupId group, long expectedTerm, NodeId leader, String reason, long timeMs)
            implements MetadataCommand {}

    /**
     * Gives up the majority of the cluster controller's voters and continues with the metadata of
     * one node. Other nodes may have seen later metadata. So ids and terms that may have been given
     * there are skipped, and all control groups begin new terms. An audit record is written.
     * Repeating the command skips more numbers.
     *
     * @param lost voters that are permanently gone; they are removed with their replicas
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record ForceController(NodeId survivor, List<NodeId> lost, String reason, long timeMs)
            implements MetadataCommand {
        public ForceController {
            lost = bounded(lost);
        }
    }

    /**
     * Applies a change set as a whole or not at all. A repetition with the same request id returns
     * the first answer.
     *
     * @param fingerprint of the change set; refuses a request id that was used for another one
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record ApplyChangeSet(ChangeSet changes, long fingerprint, long timeMs)
            implements MetadataCommand {
        public static ApplyChangeSet of(ChangeSet changes, long timeMs) {
            return new ApplyChangeSet(changes, changes.fingerprint(), timeMs);
        }
    }

    /**
     * A leader reports control groups that it has recovered. Only current terms are accepted.
     * Repeating the command changes nothing.
     */
    record ReportEstablished(NodeId leader, List<GroupTerm> groups) implements MetadataCommand {
        public ReportEstablished {
            groups = bounded(groups);
        }
    }

    record GroupTerm(ControlGroupId group, long term) {}

    /**
     * Sets configs of one of Kafka's group ids; an empty value removes its key. Repeating the
     * command changes nothing.
     */
    record ConfigureKafkaGroup(KafkaGroupConfig changes) implements MetadataCommand {}

    /** Pauses or resumes a schedule. A repetition changes nothing. */
    record PauseSchedule(QualifiedName name, boolean paused, long timeMs)
            implements MetadataCommand {
        @Override
        public LevelNeed levelNeed() {
            return LevelNeed.ofCommand("pauses of schedules need", FeatureLevel.OUTCOMES);
        }
    }

    /**
     * Raises the cluster's feature level. Refused while a member, up or down, does not know that
     * level. Repeating the command changes nothing.
     *
     * @param clusterId null if the cluster has no members yet
     * @param timeMs the time on the sender's clock, in milliseconds since 1970
     */
    record RaiseLevel(@Nullable UUID clusterId, int level, long timeMs) implements MetadataCommand {
        public RaiseLevel {
            if (level < FeatureLevel.FIRST) {
                throw new IllegalArgumentException("levels count from " + FeatureLevel.FIRST);
            }
        }
    }

    /** Reserves a block of producer ids. Repeating the command reserves another block. */
    record AllocateProducerIds(int count) implements MetadataCommand {
        public static final int MAX_COUNT = 1_000_000;

        public AllocateProducerIds {
            if (count < 1 || count > MAX_COUNT) {
                throw new IllegalArgumentException("count must be 1 to " + MAX_COUNT);
            }
        }
    }

    /**
     * A node has deleted the data of deleted objects, or of control groups that it no longer holds.
     * Repeating the command changes nothing.
     */
    record ConfirmPurges(List<Purge> purges) implements MetadataCommand {
        public ConfirmPurges {
            purges = bounded(purges);
        }
    }

    private static <T> List<T> bounded(List<T> batch) {
        if (batch.size() > MAX_BATCH) {
            throw new IllegalArgumentException("more than " + MAX_BATCH + " in one command");
        }
        return List.copyOf(batch);
    }
}
