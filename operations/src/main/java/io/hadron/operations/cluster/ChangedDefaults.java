package io.hadron.operations.cluster;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.planner.KeyOrderDefault;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OnUnknown;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.schema.ObjectFacts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the stored objects that behave differently from {@link FeatureLevel#SAFE_DEFAULTS} on. */
final class ChangedDefaults {
    static final List<String> KINDS =
            List.of("Namespace", "Stream", "Group", "Pipeline", "Connector");

    private enum Rule {
        UNKNOWN_OUTCOMES(
                "a stage whose last attempt has no known outcome is parked, and starts no compensation",
                "write retry.onUnknown: fail in the stage, after the upgrade"),
        CANCELLATIONS(
                "a cancellation runs the compensations, and parks one of finished work that lists no stopped stage",
                "cancel with --abandon"),
        CANCELLED_OUTPUTS(
                "cancelOn and timeout wait for the outcome of a begun stage that publishes an output",
                "write retry.onUnknown: fail in that stage, after the upgrade"),
        REPEATED_TRIGGERS(
                "a trigger that repeats the source, id and key of another within 24h is dropped",
                "write dedupe: 0s, after the upgrade"),
        HISTORY_TIME(
                "ended instances are forgotten after the retention.time of the input",
                "write a longer historyTime, before the upgrade"),
        OUTPUT_KEYS(
                "an output without a key gets the key of its instance",
                "let the handler set the key that the output needs"),
        UNDOES(
                "a call whose child has run a compensation without undoes cannot be retried",
                "write undoes in each compensation of the called pipeline"),
        READER_ORDER(
                "the records of a key in the compacted stream are handled one after another",
                "write ordering: none, after the upgrade"),
        SINK_ORDER(
                "the sink writes the records of a key one after another",
                "write ordering: none, before the upgrade"),
        OWN_LETTERS(
                "the group keeps rejected messages as dead letters",
                "write deadLetter: none, after the upgrade"),
        MAX_DELIVERIES(
                "maxDeliveries takes effect, so a failing message is given up",
                "remove maxDeliveries, before the upgrade"),
        UNFINISHED_RECORDS(
                "retention.time and tombstoneTime spare records that a group, a pipeline or a sink has not finished, and dead letters that nobody has redriven",
                "write retention.unfinished: delete, after the upgrade"),
        STRUCTURED_EVENTS(
                "a structured CloudEvent that also has the header ce_type arrives as its data, without the envelope",
                "let handlers that parse such an envelope accept the data too, before the upgrade"),
        FOLLOWERS(
                "the link adds the groups, pipelines and connectors of the mirror's source, mirrors their outputs, updates following pipelines and schedules, and deletes a follower when its original is deleted",
                "repeat link mirror with --records-only, after the upgrade, and delete the added objects"),
        GROWING_REPLICAS(
                "the stream gains replicas up to cluster.defaultReplicas, or three, as soon as there are enough nodes",
                "write its replicas again, after the upgrade"),
        DISK_ALLOWANCE(
                "the namespace's disk quota also bounds the events and outputs of open instances, and the history",
                "raise quota.disk of the namespace, before the upgrade"),
        UNCHECKED(
                "the effect is unknown, since this version cannot read the document",
                "compare the document with the changelog");

        private final String change;
        private final String keep;

        Rule(String change, String keep) {
            this.change = change;
            this.keep = keep;
        }
    }

    private final Map<ObjectRef, Spec> specs = new TreeMap<>();
    private final Set<QualifiedName> called = new HashSet<>();
    private final Set<String> withDiskQuota = new HashSet<>();
    private final Map<Rule, Set<String>> found = new EnumMap<>(Rule.class);

    private ChangedDefaults() {}

    static List<BehaviourChange> of(List<ObjectInfo> objects) {
        ChangedDefaults all = new ChangedDefaults();
        objects.stream()
                .filter(info -> KINDS.contains(info.ref().kind()))
                .filter(info -> !Owned.isOwned(info.ref().name()))
                .filter(info -> !info.ref().namespace().startsWith("_"))
                .filter(info -> !info.ref().name().equals(NamespaceName.SYSTEM.value()))
                .forEach(all::read);
        all.specs.forEach(all::check);
        List<BehaviourChange> changes = new ArrayList<>();
        all.found.forEach((rule, names) ->
                changes.add(new BehaviourChange(rule.change, rule.keep, List.copyOf(names))));
        changes.addAll(ofBranches(objects));
        return List.copyOf(changes);
    }

    /** An object with an older revision than its branch was missing from the last apply. */
    private static List<BehaviourChange> ofBranches(List<ObjectInfo> objects) {
        Map<String, Long> newest = new HashMap<>();
        objects.forEach(info -> newest.merge(info.branch(), info.branchRevision(), Long::max));
        Map<String, List<String>> lacked = new TreeMap<>();
        for (ObjectInfo info : objects) {
            if (!info.branch().isEmpty()
                    && !Owned.isOwned(info.ref().name())
                    && info.branchRevision() < newest.getOrDefault(info.branch(), 0L)) {
                lacked.computeIfAbsent(info.branch(), _ -> new ArrayList<>())
                        .add(info.ref().toString());
            }
        }
        return lacked.entrySet().stream()
                .map(entry ->
                        new BehaviourChange(
                                "an apply to the branch "
                                        + entry.getKey()
                                        + " is refused if it lacks these objects, as the last one did",
                                "apply with --keep, or give each folder its own branch",
                                entry.getValue().stream().sorted().toList()))
                .toList();
    }

    private void read(ObjectInfo info) {
        String name = info.ref().toString();
        List<DesiredObject> parsed =
                DdlParser.parse(List.of(new SourceFile(name, info.yaml()))).documents();
        if (parsed.isEmpty()) {
            add(Rule.UNCHECKED, name);
        }
        if (info.ref().kind().equals("Stream") && ObjectFacts.of(info).growsFrom() > 0) {
            add(Rule.GROWING_REPLICAS, name);
        }
        for (DesiredObject document : parsed) {
            if (!(document.spec() instanceof NamespaceSpec namespace)) {
                specs.put(document.ref(), document.spec());
            } else if (namespace.maxDisk() != null) {
                withDiskQuota.add(info.ref().name());
            }
            if (document.spec() instanceof StreamSpec stream
                    && stream.mirror() instanceof MirrorSpec.Linked) {
                add(Rule.FOLLOWERS, name);
            }
            if (document.spec() instanceof PipelineSpec caller) {
                caller.callees().forEach(callee -> called.add(document.name().sibling(callee)));
            }
        }
    }

    /** A following object does nothing of its own until it is promoted. */
    private void check(ObjectRef ref, Spec spec) {
        if (spec.follows()) {
            return;
        }
        addIf(
                !KeyOrderDefault.applyTo(ref, spec, this::stream).equals(spec),
                ref.kind() == Kind.CONNECTOR ? Rule.SINK_ORDER : Rule.READER_ORDER,
                ref);
        switch (spec) {
            case GroupSpec group -> checkGroup(ref, group);
            case PipelineSpec pipeline -> checkPipeline(ref, pipeline);
            case WorkSpec work -> {
                String input = work.reads();
                if (input != null && ref.kind() == Kind.CONNECTOR) {
                    checkHeld(ref, new ObjectName(input));
                }
            }
            case Spec _ -> {}
        }
    }

    private void checkGroup(ObjectRef ref, GroupSpec group) {
        checkHeld(ref, group.stream());
        checkHeld(ref, group.deadLetter());
        addIf(!group.types().isEmpty(), Rule.STRUCTURED_EVENTS, ref);
        if (OwnLetters.areKept(FeatureLevel.SAFE_DEFAULTS, ref.qualified(), group)
                && !RedriveMarks.isName(ref.name())) {
            add(Rule.OWN_LETTERS, ref.toString());
            addIf(group.limitsDeliveries(), Rule.MAX_DELIVERIES, ref);
        }
    }

    private void checkPipeline(ObjectRef ref, PipelineSpec pipeline) {
        checkHeld(ref, pipeline.input());
        checkHeld(ref, pipeline.deadLetter());
        List<StageSpec> stages = pipeline.stages();
        List<StageSpec> compensations =
                stages.stream().filter(stage -> !stage.onFailure().isEmpty()).toList();
        boolean isCalled = called.contains(ref.qualified());
        addIf(
                (isCalled || !compensations.isEmpty())
                        && stages.stream().anyMatch(ChangedDefaults::leavesUnknownOpen),
                Rule.UNKNOWN_OUTCOMES,
                ref);
        addIf(!compensations.isEmpty(), Rule.CANCELLATIONS, ref);
        addIf(
                compensations.isEmpty()
                        && (!pipeline.events().cancelOn().isEmpty()
                                || pipeline.end().timeout() != null)
                        && stages.stream()
                                .filter(ChangedDefaults::leavesUnknownOpen)
                                .anyMatch(stage -> !stage.streams().isEmpty()),
                Rule.CANCELLED_OUTPUTS,
                ref);
        addIf(withDiskQuota.contains(ref.namespace()), Rule.DISK_ALLOWANCE, ref);
        addIf(!pipeline.unique(), Rule.REPEATED_TRIGGERS, ref);
        addIf(
                !pipeline.triggers().isEmpty()
                        || !pipeline.events().cancelOn().isEmpty()
                        || stages.stream().anyMatch(StageSpec::awaitsEvent),
                Rule.STRUCTURED_EVENTS,
                ref);
        addIf(
                pipeline.end().historyTime() == null
                        && expires(ref.qualified().sibling(pipeline.input())),
                Rule.HISTORY_TIME,
                ref);
        addIf(stages.stream().anyMatch(stage -> !stage.streams().isEmpty()), Rule.OUTPUT_KEYS, ref);
        addIf(
                isCalled
                        && compensations.stream()
                                .anyMatch(stage -> stage.await() == null && stage.undoes() == null),
                Rule.UNDOES,
                ref);
    }

    private static boolean leavesUnknownOpen(StageSpec stage) {
        return stage.hasWorker() && stage.onUnknown() == OnUnknown.DEFAULT;
    }

    private void checkHeld(ObjectRef holder, @Nullable ObjectName stream) {
        if (stream != null) {
            QualifiedName name = holder.qualified().sibling(stream);
            StreamSpec spec = stream(name);
            addIf(
                    expires(name) || (spec != null && spec.retention().compact()),
                    Rule.UNFINISHED_RECORDS,
                    ObjectRef.stream(name));
        }
    }

    private boolean expires(QualifiedName name) {
        StreamSpec stream = stream(name);
        return stream != null && stream.retention().time() != null;
    }

    private @Nullable StreamSpec stream(QualifiedName name) {
        return specs.get(ObjectRef.stream(name)) instanceof StreamSpec stream ? stream : null;
    }

    private void addIf(boolean concerned, Rule rule, ObjectRef ref) {
        if (concerned) {
            add(rule, ref.toString());
        }
    }

    private void add(Rule rule, String object) {
        found.computeIfAbsent(rule, _ -> new TreeSet<>()).add(object);
    }
}
