package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AdvanceTier;
import io.hadron.core.cluster.DormancyCommand;
import io.hadron.core.cluster.HealCommand;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataCommand.ConfirmPurges;
import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataCommand.ForceRecovery;
import io.hadron.core.cluster.MetadataCommand.NodeReachable;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataCommand.RaiseLevel;
import io.hadron.core.cluster.MetadataCommand.RegisterNode;
import io.hadron.core.cluster.MetadataCommand.RemoveNode;
import io.hadron.core.cluster.MetadataCommand.ReportCaughtUp;
import io.hadron.core.cluster.MetadataCommand.ReportEstablished;
import io.hadron.core.cluster.MetadataCommand.SetLearners;
import io.hadron.core.cluster.MetadataCommand.SetNodeMode;
import io.hadron.core.cluster.MetadataCommand.SetNodeProperties;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.cluster.ResizeStreams;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.state.Counters;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Tombstone;
import io.hadron.core.model.Tombstone.Purge;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies commands to the metadata. The result depends only on the state and the command, not on a
 * clock, randomness or the order of a hash map. So all nodes that apply the same commands have the
 * same state.
 */
public final class MetadataMachine {
    private MetadataMachine() {}

    /**
     * Applies one command. The content of a command never causes an exception. Any exception is a
     * defect and must stop the process, before the states of nodes differ.
     *
     * @param index the command's position in the replicated log, above the state's version; becomes
     *     the new version, even if the command is refused
     */
    public static Transition apply(MetadataState state, long index, MetadataCommand command) {
        Invariant.check(index > state.version(), "versions only grow");
        MetadataEditor editor = new MetadataEditor(state, index);
        MetadataOutcome outcome =
                switch (command) {
                    case MetadataCommand early
                            when early.levelNeed() != null
                                    && FeatureLevelGate.isTooNew(state, early) ->
                            FeatureLevelGate.refusal(state, early);
                    case RegisterNode request -> new NodeApplier(state, editor).apply(request);
                    case NodeStarted started -> new NodeApplier(state, editor).apply(started);
                    case NodesLost lost -> new NodeApplier(state, editor).apply(lost);
                    case NodeReachable back -> new NodeApplier(state, editor).apply(back);
                    case SetNodeMode mode -> new NodeApplier(state, editor).apply(mode);
                    case SetNodeProperties set -> new NodeApplier(state, editor).apply(set);
                    case RemoveNode removal -> new NodeRemoval(state, editor).apply(removal);
                    case StartTerms terms -> new TermApplier(editor).apply(terms);
                    case ForceRecovery forced -> new TermApplier(editor).apply(forced);
                    case ForceController forced -> new ControllerLoss(editor).apply(forced);
                    case SetLearners learners -> new LearnerApplier(editor).apply(learners);
                    case ReportCaughtUp report -> new LearnerApplier(editor).apply(report);
                    case ApplyChangeSet changes ->
                            new ChangeSetApplier(state, editor).apply(changes);
                    case ReportEstablished report -> new LearnerApplier(editor).apply(report);
                    case MetadataCommand.ConfigureKafkaGroup(var changes) ->
                            KafkaGroupApplier.apply(state, editor, changes);
                    case MetadataCommand.PauseSchedule pause ->
                            PauseApplier.apply(state, editor, pause);
                    case RaiseStarts starts -> StartApplier.apply(editor, starts);
                    case ResizeStreams resize -> new ResizeApplier(state, editor).apply(resize);
                    case TierCommand tier -> new TierApplier(state, editor).apply(tier);
                    case RaiseLevel raise -> new LevelApplier(state, editor).apply(raise);
                    case AllocateProducerIds request -> apply(editor, request);
                    case ConfirmPurges confirmed -> apply(editor, confirmed);
                    case AccessCommand access -> apply(state, editor, access);
                    case HealCommand heal -> new HealApplier(state, editor, heal).apply();
                    case DormancyCommand dormancy -> new DormancyApplier(editor).apply(dormancy);
                    case MirrorCommand.Report report ->
                            new MirrorReports(state, editor, report).apply();
                    case MirrorCommand.Promote promote ->
                            new PromotionApplier(state, editor, promote).apply();
                };
        Transition transition =
                command instanceof AdvanceTier
                        ? editor.finishInLayoutOf(state, outcome)
                        : editor.finish(outcome);
        check(state, transition);
        return transition;
    }

    private static MetadataOutcome apply(
            MetadataState state, MetadataEditor editor, AccessCommand command) {
        AccessEdits edits = new AccessEdits(state, editor);
        return switch (command) {
            case AccessCommand.CreateToken create -> new TokenApplier(editor, edits).apply(create);
            case AccessCommand.ReplaceAdminToken replace ->
                    new TokenApplier(editor, edits).apply(replace);
            case AccessCommand.RevokeToken revoke -> new TokenApplier(editor, edits).apply(revoke);
            case AccessCommand.NoteTokenUse use -> new TokenApplier(editor, edits).apply(use);
            case AccessCommand.CreateUser create -> new UserApplier(editor, edits).apply(create);
            case AccessCommand.SetPassword set -> new UserApplier(editor, edits).apply(set);
            case AccessCommand.DeleteUser delete -> new UserApplier(editor, edits).apply(delete);
            case AccessCommand.StartSession start -> new SessionApplier(editor, edits).apply(start);
            case AccessCommand.EndSession end -> new SessionApplier(editor, edits).apply(end);
            case AccessCommand.SweepExpired sweep -> new Expiry(editor).apply(sweep);
            case AccessCommand.ReportSecurityMode report -> new SecurityLatch(editor).apply(report);
            case AccessCommand.UndoRequired undo -> new SecurityLatch(editor).apply(undo);
        };
    }

    private static MetadataOutcome apply(MetadataEditor editor, AllocateProducerIds request) {
        long first = editor.counters().nextProducerId();
        long next = Math.addExact(first, request.count());
        editor.put(editor.counters().withNextProducerId(next));
        return new MetadataOutcome.ProducerIdsAllocated(first, request.count());
    }

    private static MetadataOutcome apply(MetadataEditor editor, ConfirmPurges confirmed) {
        // A tombstone can list many thousand purges, so a command copies it only once.
        Map<ObjectId, SortedSet<Purge>> left = new TreeMap<>();
        int count = 0;
        for (Purge purge : confirmed.purges()) {
            Tombstone tombstone = editor.tombstone(purge.object());
            ControlGroup group = editor.controlGroup(purge.controlGroup());
            if (tombstone != null && tombstone.pending().contains(purge)) {
                SortedSet<Purge> pending =
                        left.computeIfAbsent(
                                tombstone.id(), _ -> new TreeSet<>(tombstone.pending()));
                count += pending.remove(purge) ? 1 : 0;
            } else if (group != null
                    && group.stream().equals(purge.object())
                    && group.leaving().contains(purge.node())) {
                editor.put(group.withoutLeaving(purge.node()));
                count++;
            }
        }
        left.forEach((object, pending) -> keepPending(editor, object, pending));
        return new MetadataOutcome.PurgesConfirmed(count);
    }

    private static void keepPending(MetadataEditor editor, ObjectId object, SortedSet<Purge> left) {
        Tombstone tombstone = Objects.requireNonNull(editor.tombstone(object));
        editor.update(tombstone.withPending(left));
    }

    private static void check(MetadataState before, Transition transition) {
        Counters was = before.counters();
        Counters is = transition.state().counters();
        Invariant.check(is.nextId() >= was.nextId(), "ids are never used again");
        Invariant.check(
                is.nextProducerId() >= was.nextProducerId(), "producer ids are never used again");
        GroupRules.check(before, transition);
        if (transition.outcome() instanceof MetadataOutcome.Rejected) {
            Invariant.check(
                    transition.changes().isEmpty() && transition.events().isEmpty(),
                    "a refused command changes nothing");
        }
    }
}
