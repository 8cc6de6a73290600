package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.IssuerInfo;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import io.hadron.core.text.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the promises that a plan breaks. This depends on the state of partitions, so it is no part
 * of the {@link Planner}, whose result every replay of the controller's log must repeat.
 */
public final class Consequences {
    private final MetadataView state;
    private final Function<SchemaObject, Backlog> backlogs;
    private final Set<ObjectRef> removed = new TreeSet<>();
    private final Set<ObjectRef> planned = new TreeSet<>();
    private final Set<ObjectRef> forgetting = new TreeSet<>();
    private final Map<ObjectRef, List<String>> warnings = new TreeMap<>();
    private final List<Problem> problems = new ArrayList<>();

    /**
     * @param backlogs asked only for the groups and pipelines that the plan concerns
     */
    public Consequences(MetadataView state, Plan plan, Function<SchemaObject, Backlog> backlogs) {
        this.state = state;
        this.backlogs = backlogs;
        for (PlannedChange change : plan.changes()) {
            planned.add(change.ref());
            if (change.action() == ChangeAction.DELETE || change.action() == ChangeAction.REPLACE) {
                removed.add(change.ref());
            }
        }
        new KeyedGrowth(state, backlogs, problems, this::warn, forgetting).check(plan);
        new OpenInstanceRules(state, backlogs, problems, this::warn).check(plan);
        StrandedLetters.check(state, plan, problems, this::warn);
        IssuerWarnings.check(plan, this::warn);
        StreamWarnings.check(plan, this::warn);
        IdleSettings.check(plan, state.featureLevel(), this::warn);
        PipelineHazards hazards = PipelineHazards.of(state, plan);
        problems.addAll(hazards.problems());
        hazards.warnings().forEach(warning -> warn(warning.object(), warning.text()));
        PartitionQuotas quotas = new PartitionQuotas(state, plan.changes());
        for (PlannedChange change : plan.changes()) {
            SchemaObject now = state.object(change.ref());
            if (now != null && removed.contains(change.ref())) {
                removal(change, now);
            } else if (now != null && change.action() == ChangeAction.CHANGE) {
                change(now, change.target());
                accessChange(now, change.target(), quotas);
            }
        }
    }

    public List<String> warnings(ObjectRef ref) {
        return warnings.getOrDefault(ref, List.of());
    }

    /** Returns the losses of a change, with those that depend on the state of partitions. */
    public List<String> losses(PlannedChange change) {
        List<String> losses = new ArrayList<>(change.losses());
        if (forgetting.contains(change.ref())) {
            losses.add(KeyedGrowth.LOSS);
        }
        if (isSafe()) {
            StrandedLetters.loss(state, change).ifPresent(losses::add);
        }
        return losses;
    }

    /** Returns the reasons to refuse the plan, beyond its own problems. */
    public List<Problem> problems() {
        return List.copyOf(problems);
    }

    private void accessChange(SchemaObject now, @Nullable Target target, PartitionQuotas quotas) {
        if (now instanceof IssuerInfo issuer
                && issuer.spec().login()
                && target instanceof Target(_, IssuerSpec wanted)
                && !issuer.spec().equals(wanted)) {
            warn(now, "its sessions end: people have to log in again");
        } else if (now instanceof SchemaObject.NamespaceInfo namespace) {
            String excess = quotas.excess(namespace.name());
            if (excess != null) {
                warn(now, excess + ": its streams stay, but no partition can be added");
            }
        }
    }

    private void removal(PlannedChange change, SchemaObject now) {
        switch (now) {
            case WorkInfo work -> {
                if (change.spec() instanceof WorkSpec next
                        && !next.equals(work.spec().with("reset", next.reset()))) {
                    warn(now, "it starts at once, also if it was paused");
                }
                GroupInfo input = state.group(work.owned(Owned.INPUT));
                if (input != null
                        && work.spec().source() == null
                        && (backlogs.apply(input).unfinished() > 0
                                || !backlogs.apply(input).complete())) {
                    warn(
                            now,
                            "at least "
                                    + Plural.of(
                                            backlogs.apply(input).unfinished(),
                                            "record of its input is",
                                            "records of its input are")
                                    + " not written"
                                    + (backlogs.apply(input).complete()
                                            ? ""
                                            : " (not all partitions answer)"));
                }
            }
            case IssuerInfo _ -> warn(now, "its sessions end, and its signed tokens are refused");
            case StreamInfo stream -> streamRemoval(stream);
            case GroupInfo _ -> {
                Backlog backlog = backlogs.apply(now);
                warnOf(
                        now,
                        backlog.delayed(),
                        "delayed message",
                        "will be dropped before the due time");
                warnOf(now, backlog.unfinished(), "unfinished message", "will be dropped");
                warnOf(now, backlog.locked(), "ack", "in open transactions will have no effect");
            }
            case PipelineInfo _ ->
                    warnOf(
                            now,
                            backlogs.apply(now).unfinished(),
                            "open instance",
                            "will end without the remaining stages");
            case SchemaObject _ -> {}
        }
    }

    private void streamRemoval(StreamInfo stream) {
        if (stream.spec().dedupe() != null) {
            warn(stream, "its ids are forgotten: a new stream of this name stores them again");
        }
    }

    private void change(SchemaObject now, @Nullable Target target) {
        if (now instanceof StreamInfo stream && target instanceof Target(_, StreamSpec next)) {
            streamChange(stream, next);
        } else if (now instanceof GroupInfo group && target instanceof Target(_, GroupSpec next)) {
            groupChange(group, next);
        } else if (now instanceof PipelineInfo pipeline
                && target instanceof Target(_, PipelineSpec next)) {
            pipelineChange(pipeline, next);
        } else if (now instanceof WorkInfo work && target instanceof Target(_, WorkSpec next)) {
            WorkChanges.warnings(work.spec(), next).forEach(text -> warn(now, text));
        }
    }

    private void streamChange(StreamInfo stream, StreamSpec next) {
        boolean grows = next.partitions() > stream.spec().partitions();
        boolean shorter = stream.spec().retention().losesDataWhenChangedTo(next.retention());
        boolean spares = sparesUnfinished(stream.spec().retention(), next.retention());
        boolean smaller = next.maxRecordSize().compareTo(stream.spec().maxRecordSize()) < 0;
        boolean compacts = next.retention().compact() && !stream.spec().retention().compact();
        if (stream.spec().retention().isTiered() && !next.retention().isTiered()) {
            warn(
                    stream,
                    "uploads stop, so the disks must hold all new records; those in the tier stay readable until they expire");
        }
        if (compacts) {
            warn(
                    stream,
                    "records with a delay or without a key are refused"
                            + (state.featureLevel() < FeatureLevel.FROM_KAFKA
                                    ? ", and key compaction cannot be turned off again"
                                    : ""));
        }
        for (GroupInfo group : state.groupsOf(stream.id())) {
            if (grows) {
                growth(
                        stream,
                        group,
                        group.spec().ordering() == Ordering.KEY
                                || group.spec().delivery().maxInFlight() == 1);
            }
            ObjectRef reader = Owned.ownerOrSelf(group.ref());
            if (compacts && !removed.contains(reader)) {
                warn(stream, reader + " skips replaced messages, also unfinished and delayed ones");
            }
            if (compacts) {
                defaultOrdering(stream, group, next);
            }
            if (shorter
                    && !(spares && RecordHolders.includes(state, group))
                    && !removed.contains(reader)) {
                warn(
                        stream,
                        "retention also deletes unfinished messages and delayed ones that are not due; "
                                + reader
                                + " has "
                                + backlogs.apply(group).unfinished()
                                + " unfinished and at least "
                                + backlogs.apply(group).delayed()
                                + " delayed"
                                + (backlogs.apply(group).complete()
                                        ? ""
                                        : " (not all partitions answer)"));
            }
        }
        for (PipelineInfo pipeline : state.pipelines()) {
            if (removed.contains(pipeline.ref())) {
                continue;
            }
            boolean reads = pipeline.streamId().equals(stream.id());
            if (compacts && reads) {
                warn(stream, pipeline.ref() + " starts no instance for a replaced event");
                defaultOrdering(stream, pipeline, next);
            }
            if (compacts && writes(pipeline, stream)) {
                warn(
                        stream,
                        "stages of "
                                + pipeline.ref()
                                + (isSafe()
                                        ? " are parked if an output has a delay, or a list has no keys"
                                        : " are parked if an output has a delay or no key"));
            }
            if (reads && grows) {
                growth(stream, pipeline, pipeline.spec().ordering() == Ordering.KEY);
            }
            if (reads && shorter && !spares) {
                warn(
                        stream,
                        pipeline.ref()
                                + " loses the deleted events that it has not read; open instances keep theirs");
            }
            if (shorter
                    && next.retention().time() != null
                    && RecordHolders.of(state, stream.id(), next.retention()).isEmpty()
                    && writes(pipeline, stream)) {
                warn(
                        stream,
                        "stages of "
                                + pipeline.ref()
                                + " are parked if they delay an output beyond the new retention");
            }
            if (smaller && writes(pipeline, stream)) {
                warn(
                        stream,
                        "stages of "
                                + pipeline.ref()
                                + " are parked if their outputs exceed the new size, also in open instances");
            }
        }
    }

    /** Age waits for unfinished records, but a smaller size does not. */
    private boolean sparesUnfinished(Retention now, Retention next) {
        DataSize before = now.size();
        DataSize after = next.size();
        return RecordHolders.isOn(state.featureLevel(), next)
                && (after == null || (before != null && after.compareTo(before) >= 0));
    }

    private void defaultOrdering(StreamInfo stream, SchemaObject reader, StreamSpec next) {
        if (isSafe()
                && !planned.contains(reader.ref())
                && !KeyOrderDefault.applyTo(reader.ref(), reader.spec(), _ -> next)
                        .equals(reader.spec())) {
            warn(stream, reader.ref() + " gets ordering: key");
        }
    }

    private boolean isSafe() {
        return state.featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
    }

    /** Open instances of older revisions count too. */
    private boolean writes(PipelineInfo pipeline, StreamInfo stream) {
        return pipeline.spec().targets(pipeline.name()).contains(stream.name())
                || (pipeline.meta().revision() > 1
                        && backlogs.apply(pipeline)
                                .outputs()
                                .containsKey(stream.name().toString()));
    }

    private void growth(StreamInfo stream, SchemaObject reader, boolean ordered) {
        ObjectRef ref = Owned.ownerOrSelf(reader.ref());
        if (removed.contains(ref)) {
            return;
        }
        if (ordered) {
            warn(
                    stream,
                    "keys move to other partitions, so "
                            + ref
                            + " may get new messages of a key before older ones; to keep the order, stop the publishers and let it finish before this change");
        }
        int keepsPause =
                ref.kind() == Kind.GROUP ? FeatureLevel.SAFE_DEFAULTS : FeatureLevel.SURVIVAL;
        if (ref.kind() != Kind.CONNECTOR
                && state.featureLevel() < keepsPause
                && backlogs.apply(reader).paused()) {
            warn(
                    stream,
                    reader.ref()
                            + " is paused, but runs on the new partitions; pause it again after this change");
        }
    }

    private void groupChange(GroupInfo group, GroupSpec next) {
        GroupSpec now = group.spec();
        ordering(group, now.ordering(), next.ordering(), "messages that the group has reached");
        orderOfGroup(group, now, next);
        failures(group, now, next);
        if (!new TreeSet<>(now.types()).equals(new TreeSet<>(next.types()))) {
            warn(
                    group,
                    "the new types decide on records that the group has not read; those that it has passed over are not read again");
        }
        if (!now.start().equals(next.start())) {
            warn(group, "start does not move an existing group; use hadron group seek");
        }
    }

    private void failures(GroupInfo group, GroupSpec now, GroupSpec next) {
        FailedMessages before = FailedMessages.of(state.featureLevel(), group.name(), now);
        FailedMessages after = FailedMessages.of(state.featureLevel(), group.name(), next);
        if (before.areKept() && !after.areKept()) {
            warn(group, "rejected messages are dropped from now on");
        }
        if (before.areLimited() && !after.areLimited()) {
            warn(group, "failing messages come again without end");
        }
        if (after.areLimited()
                && (!before.areLimited()
                        || next.delivery().maxDeliveries() < now.delivery().maxDeliveries())) {
            warn(
                    group,
                    "waiting messages with "
                            + Plural.of(next.delivery().maxDeliveries(), "attempt")
                            + (after.areKept() ? " become dead letters" : " are dropped")
                            + " at once");
        }
        if (OwnLetters.areKept(state.featureLevel(), group.name(), now)
                && !OwnLetters.areKept(state.featureLevel(), group.name(), next)
                && LetterStreams.of(state, group) != null) {
            warn(
                    group,
                    "its present dead letters stay under another name: hadron dlq show "
                            + OwnLetters.of(group.name()));
        }
    }

    private void orderOfGroup(GroupInfo group, GroupSpec now, GroupSpec next) {
        if (now.ordering() == Ordering.KEY
                && next.ordering() == Ordering.KEY
                && now.onFailure() != next.onFailure()
                && next.onFailure() != OnFailure.HOLD) {
            warn(group, "a failed message no longer holds its key: later ones pass it");
        }
        if (now.delivery().maxInFlight() == 1 && next.delivery().maxInFlight() > 1) {
            warn(group, "the strict order ends: messages of a partition may pass each other");
        }
        if (now.openTransactions() != next.openTransactions()
                && next.openTransactions() == OpenTransactions.SKIP) {
            warn(group, "later messages may pass the records of open transactions");
        }
    }

    private void pipelineChange(PipelineInfo pipeline, PipelineSpec next) {
        PipelineSpec now = pipeline.spec();
        ordering(pipeline, now.ordering(), next.ordering(), "open instances");
        new RevisionWarnings(
                        now, next, () -> backlogs.apply(pipeline), text -> warn(pipeline, text))
                .check();
        if (!new TreeSet<>(now.triggers()).equals(new TreeSet<>(next.triggers()))) {
            warn(
                    pipeline,
                    "the new triggers also decide on events that wait in the stream; events that were passed over are not read again");
        }
        if (next.history() < now.history()) {
            warn(
                    pipeline,
                    "ended instances beyond the shorter history are forgotten, and cannot be rerun");
        }
        Duration before = historyTime(pipeline, now);
        Duration kept = historyTime(pipeline, next);
        if (kept != null && (before == null || kept.compareTo(before) < 0)) {
            warn(
                    pipeline,
                    "instances that ended more than "
                            + DurationText.format(kept)
                            + " ago are forgotten, and cannot be rerun");
        }
        if (!now.start().equals(next.start())) {
            warn(pipeline, "start does not move an existing pipeline");
        }
    }

    private @Nullable Duration historyTime(PipelineInfo pipeline, PipelineSpec spec) {
        StreamInfo input = state.stream(pipeline.streamId());
        return spec.end().historyTime() != null || input == null || !isSafe()
                ? spec.end().historyTime()
                : input.spec().retention().time();
    }

    private void ordering(SchemaObject object, Ordering now, Ordering next, String begun) {
        if (now != next) {
            warn(
                    object,
                    next == Ordering.KEY
                            ? "the order of keys does not cover "
                                    + begun
                                    + "; later ones may pass them"
                            : "the order of keys ends at once: later ones may pass " + begun);
        }
    }

    private void warnOf(SchemaObject object, long count, String noun, String effect) {
        backlogs.apply(object).warning(count, noun, effect).ifPresent(text -> warn(object, text));
    }

    private void warn(SchemaObject object, String text) {
        warn(object.ref(), text);
    }

    private void warn(ObjectRef ref, String text) {
        warnings.computeIfAbsent(ref, _ -> new ArrayList<>()).add(text);
    }
}
