package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.ForceRecovery;
import io.hadron.core.cluster.MetadataCommand.GroupTerm;
import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataEvent;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataOutcome.Refusal;
import io.hadron.core.cluster.MetadataOutcome.RefusalReason;
import io.hadron.core.cluster.planner.RecoveryLosses;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.quorum.LostMajority;
import io.hadron.core.cluster.quorum.OnlyCopies;
import io.hadron.core.cluster.quorum.Stranded;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Starts terms, and refuses those in which a replica would count that may lack committed data. */
final class TermApplier {
    /** The feature level from which on a new term respects learners that count again. */
    private static final int KNOWN_LEARNERS_LEVEL = 3;

    private final MetadataEditor editor;
    private final GroupEdits edits;
    private final List<Refusal> refused = new ArrayList<>();

    TermApplier(MetadataEditor editor) {
        this.editor = editor;
        this.edits = new GroupEdits(editor);
    }

    MetadataOutcome apply(StartTerms command) {
        command.changes().forEach(change -> apply(change));
        return finish();
    }

    /** Names leaders for control groups whose leader is down. */
    MetadataOutcome.TermsStarted apply(List<NewLeader> choices) {
        for (NewLeader choice : choices) {
            ControlGroup group = editor.controlGroup(choice.group());
            if (group == null) {
                refuse(choice.group(), RefusalReason.UNKNOWN_GROUP);
            } else if (editor.isUp(group.leader()) && group.term() == choice.expectedTerm()) {
                refuse(choice.group(), RefusalReason.LEADER_IS_UP);
            } else {
                apply(
                        new TermChange(
                                choice.group(),
                                choice.expectedTerm(),
                                choice.leader(),
                                group.replicas(),
                                group.learners(),
                                group.learners()));
            }
        }
        return finish();
    }

    private MetadataOutcome.TermsStarted finish() {
        edits.emit();
        return new MetadataOutcome.TermsStarted(edits.started(), refused);
    }

    private void apply(TermChange planned) {
        GroupPair pair = editor.pair(planned.group());
        TermChange change = pair == null ? planned : current(pair, planned);
        RefusalReason reason = pair == null ? RefusalReason.UNKNOWN_GROUP : refusal(pair, change);
        if (pair == null || reason != null) {
            refuse(change.group(), reason == null ? RefusalReason.UNKNOWN_GROUP : reason);
            return;
        }
        edits.start(pair, change.leader(), change.replicas(), change.learners());
    }

    /**
     * The change without those learners that count again since its sender looked. Otherwise a
     * request for another leader could take the last majority from the group.
     */
    private TermChange current(GroupPair pair, TermChange planned) {
        if (editor.featureLevel() < KNOWN_LEARNERS_LEVEL) {
            return planned;
        }
        List<NodeId> learners =
                planned.learners().stream()
                        .filter(node ->
                                pair.learners().contains(node) || !planned.known().contains(node))
                        .toList();
        return new TermChange(
                planned.group(),
                planned.expectedTerm(),
                planned.leader(),
                planned.replicas(),
                learners,
                pair.learners());
    }

    private @Nullable RefusalReason refusal(GroupPair pair, TermChange change) {
        List<NodeId> members = change.replicas();
        List<NodeId> learners = change.learners();
        if (pair.member(change.group()).term() != change.expectedTerm()) {
            return RefusalReason.STALE_TERM;
        }
        if (!isSet(members, 1, StreamSpec.MAX_REPLICAS)
                || !isSet(learners, 0, ControlGroup.MAX_HOLDERS - members.size())) {
            return RefusalReason.BAD_SET;
        }
        if (!editor.isUp(change.leader())) {
            return RefusalReason.LEADER_NOT_UP;
        }
        if (!pair.mayLead(change.leader(), members, learners)) {
            return RefusalReason.LEADER_NOT_COUNTED;
        }
        if (LearnerApplier.addsUnknown(editor, pair, members)
                || LearnerApplier.addsUnknown(editor, pair, learners)) {
            return RefusalReason.UNKNOWN_NODE;
        }
        // A partition that never started has nothing that a new member could lack.
        boolean empty =
                editor.featureLevel() >= FeatureLevel.SURVIVAL
                        && pair.isNew()
                        && pair.learners().isEmpty()
                        && Stranded.isStuck(pair, editor::isUp);
        if (!empty && !mayAllCount(pair, members, learners)) {
            return RefusalReason.NOT_CAUGHT_UP;
        }
        return keepsMajority(pair, members, learners) || replacesGivenUp(pair, members, learners)
                ? null
                : RefusalReason.NO_MAJORITY;
    }

    /**
     * True if only nodes that healing gives up leave the set, and the others are enough to fill
     * their successors.
     */
    private boolean replacesGivenUp(GroupPair pair, List<NodeId> members, List<NodeId> learners) {
        List<NodeId> dropped =
                pair.replicas().stream().filter(node -> !members.contains(node)).toList();
        return !dropped.isEmpty()
                && dropped.stream().allMatch(editor.state()::isGivenUp)
                && recoversByItself(pair, members, learners);
    }

    private static boolean isSet(List<NodeId> nodes, int least, int most) {
        return nodes.size() >= least
                && nodes.size() <= most
                && new TreeSet<>(nodes).size() == nodes.size();
    }

    /**
     * Whether all nodes that would count, in the new term or for its recovery, have caught up. A
     * counted member of the last established set holds everything that it acknowledged.
     */
    private static boolean mayAllCount(
            GroupPair pair, List<NodeId> members, List<NodeId> learners) {
        for (NodeId learner : pair.learners()) {
            boolean forgiven = pair.isMember(learner) && !learners.contains(learner);
            if (forgiven && !pair.isCaughtUp(learner)) {
                return false;
            }
        }
        return members.stream()
                .filter(node -> !learners.contains(node))
                .allMatch(node ->
                        pair.isCaughtUp(node)
                                || (pair.isMember(node) && !pair.learners().contains(node)));
    }

    /**
     * Whether a majority of the new set counts. A set that already lacks its majority may begin
     * another term if no further member is lost, or if the counted members are still enough for a
     * recovery, such as half of an even set. The last established set may return under the same
     * conditions.
     */
    private static boolean keepsMajority(
            GroupPair pair, List<NodeId> members, List<NodeId> learners) {
        int counted = GroupPair.counted(members, learners);
        boolean sameMembers =
                isSame(members, pair.replicas())
                        || (!pair.isEstablished()
                                && isSame(members, pair.data().establishedReplicas()));
        return counted >= GroupPair.majority(members.size())
                || (sameMembers
                        && (counted >= GroupPair.counted(members, pair.learners())
                                || recoversByItself(pair, members, learners)));
    }

    /** Whether the learners can be filled and then count again without an operator. */
    private static boolean recoversByItself(
            GroupPair pair, List<NodeId> members, List<NodeId> learners) {
        return GroupPair.counted(members, learners) >= GroupPair.meeting(members.size())
                && pair.groups().stream()
                        .map(ControlGroup::establishedReplicas)
                        .filter(set -> !set.isEmpty())
                        .allMatch(set ->
                                GroupPair.counted(set, learners) >= GroupPair.meeting(set.size()));
    }

    private static boolean isSame(List<NodeId> one, List<NodeId> other) {
        return one.size() == other.size() && one.containsAll(other);
    }

    private void refuse(ControlGroupId id, RefusalReason reason) {
        ControlGroup group = editor.controlGroup(id);
        refused.add(new Refusal(id, group == null ? 0 : group.term(), reason));
    }

    MetadataOutcome apply(ForceRecovery command) {
        GroupPair pair = editor.pair(command.group());
        if (pair != null && isRepeated(command, pair)) {
            // A refusal would tell the operator that nothing was given up.
            return new MetadataOutcome.RecoveryForced(
                    pair.groups().stream()
                            .map(group -> new GroupTerm(group.id(), group.term()))
                            .toList());
        }
        Problem problem = problem(pair, command);
        if (pair == null || problem != null) {
            return new MetadataOutcome.Rejected(
                    List.of(problem == null ? unknown(command.group()) : problem));
        }
        List<NodeId> unsure = LostMajority.unsureMajority(pair, editor::isUp);
        List<NodeId> kept = unsure.contains(command.leader()) ? unsure : List.of(command.leader());
        List<GroupTerm> terms = new ArrayList<>();
        for (ControlGroup group : pair.groups()) {
            ControlGroup next =
                    group.forced(command.leader(), kept)
                            .afterLoss(editor.state().featureLevel(), command.timeMs());
            edits.start(group, next);
            terms.add(new GroupTerm(next.id(), next.term()));
        }
        edits.emit();
        for (PipelineInfo pipeline : RecoveryLosses.paused(editor.state(), pair.data().stream())) {
            // A dormant partition need not wake: its next leader pauses before any timer fires.
            PipelineInfo held = pipeline.withLossId(editor.nextObjectId().value());
            editor.put(held);
            editor.emit(new MetadataEvent.PipelineChanged(held));
        }
        editor.put(
                new AuditRecord(
                        editor.version(),
                        command.timeMs(),
                        AuditRecord.Action.FORCED_RECOVERY,
                        kept.size() == 1 ? describe(pair, command.leader()) : describe(pair, kept),
                        command.reason()));
        return new MetadataOutcome.RecoveryForced(terms);
    }

    private boolean isRepeated(ForceRecovery command, GroupPair pair) {
        String subject = OnlyCopies.name(editor.state(), pair.data()) + ":";
        return pair.member(command.group()).term() > command.expectedTerm()
                && pair.isMember(command.leader())
                && editor.state().audit().stream()
                        .anyMatch(record ->
                                record.action() == AuditRecord.Action.FORCED_RECOVERY
                                        && record.timeMs() == command.timeMs()
                                        && record.text().startsWith(subject));
    }

    private String describe(GroupPair pair, List<NodeId> kept) {
        return "%s: goes on with the nodes %s of %s, without a witness; the last write before their crash may be lost"
                .formatted(
                        OnlyCopies.name(editor.state(), pair.data()),
                        kept,
                        pair.data().establishedReplicas());
    }

    private String describe(GroupPair pair, NodeId leader) {
        ControlGroup data = pair.data();
        return OnlyCopies.name(editor.state(), data)
                + ": node "
                + leader
                + " is its only copy from term "
                + (data.term() + 1)
                + " on; given up: the set "
                + data.establishedReplicas()
                + " of term "
                + data.establishedTerm()
                + "; what node "
                + leader
                + " did not hold is lost";
    }

    private @Nullable Problem problem(@Nullable GroupPair pair, ForceRecovery command) {
        if (pair == null) {
            return unknown(command.group());
        }
        long term = pair.member(command.group()).term();
        if (term != command.expectedTerm()) {
            return impossible(
                    "control group "
                            + command.group()
                            + " is in term "
                            + term
                            + ", not "
                            + command.expectedTerm(),
                    "look at the control group again: it may have recovered");
        }
        if (!editor.isUp(command.leader()) || !pair.isMember(command.leader())) {
            return impossible(
                    "node "
                            + command.leader()
                            + " is not up, or holds no copy of control group "
                            + command.group(),
                    "choose one of the members that is up: " + pair.replicas());
        }
        if (LostMajority.recoversByItself(pair, editor::isUp)) {
            return impossible(
                    "enough members of control group " + command.group() + " are up",
                    "wait: it recovers by itself, without loss");
        }
        List<NodeId> better = LostMajority.better(pair, command.leader(), editor::isUp);
        return better.isEmpty()
                ? null
                : impossible(
                        "other nodes have a better copy than node " + command.leader(),
                        "choose one of these nodes, or stop them first if their copies are unusable: "
                                + better);
    }

    private static Problem unknown(ControlGroupId group) {
        return Problem.of(
                ProblemCode.UNKNOWN_CONTROL_GROUP,
                "there is no control group " + group,
                "list the control groups with: hadron describe");
    }

    private static Problem impossible(String message, String advice) {
        return Problem.of(ProblemCode.RECOVERY_NOT_POSSIBLE, message, advice);
    }
}
