package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.CodeRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.SpecReference;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the references of connectors and jobs, in the state after the change set. */
final class WorkRelations {
    private static final int NAMED_JOBS = 50;
    private static final int MAX_JOB_PREFIX = 60;

    private final MetadataView state;
    private final PluginIndex plugins;
    private final PlannedState after;
    private final List<Problem> problems;
    private final Map<ObjectRef, WorkSpec> work;
    private final SortedMap<ObjectRef, PipelineSpec> pipelines;

    /** The users of each object that the change set takes away. */
    private final SortedMap<ObjectRef, SortedSet<ObjectRef>> users = new TreeMap<>();

    WorkRelations(PlannedState after) {
        this.after = after;
        this.state = after.before();
        this.plugins = new PluginIndex(state);
        this.problems = after.problems();
        this.work = after.specs(WorkSpec.class, state.work());
        this.pipelines = after.specs(PipelineSpec.class, state.pipelines());
    }

    void check() {
        if (work.isEmpty()) {
            return;
        }
        work.forEach(this::checkReferences);
        users.forEach(this::inUse);
        checkLoops();
        problems.addAll(new HarmfulWork(state, after.planned()).problems(work, pipelines));
    }

    private void checkReferences(ObjectRef user, WorkSpec spec) {
        for (SpecReference used : spec.references(user)) {
            if (!after.touches(user) || after.checkExists(user, used)) {
                noteUse(user, used.target());
            }
        }
        checkStage(user, spec);
        WorkSpec job = spec.job();
        if (job != null) {
            checkJob(user, job);
        }
        // A plugin need not exist, since workers also load local jars.
        for (String field : WorkSpec.CODE_FIELDS) {
            CodeRef code = spec.code(field);
            if (code != null) {
                notePlugins(user, code, plugins.offering(user, field, code.name()));
            }
        }
    }

    private void checkJob(ObjectRef sink, WorkSpec job) {
        checkReferences(sink, job);
        if (sink.name().length() > MAX_JOB_PREFIX) {
            after.refuse(
                    sink,
                    "job",
                    "its name is too long to begin the names of its jobs",
                    "use at most " + MAX_JOB_PREFIX + " characters");
        }
    }

    /** One of several plugins with a type may go, unless the user names its version. */
    private void notePlugins(ObjectRef user, CodeRef code, List<WorkInfo> offers) {
        boolean oneStays = offers.stream().map(WorkInfo::ref).anyMatch(after::exists);
        String version = code.sha256();
        for (WorkInfo plugin : offers) {
            if (!oneStays || (version != null && version.equals(plugin.spec().sha256()))) {
                noteUse(user, plugin.ref());
            }
        }
    }

    private void noteUse(ObjectRef user, ObjectRef used) {
        PlannedChange change = after.change(used);
        PlannedChange own = after.change(user);
        if (change != null
                && (change.action() == ChangeAction.DELETE
                        || (change.action() == ChangeAction.REPLACE
                                && used.kind() == Kind.STREAM
                                && state.object(user) != null
                                && (own == null || !own.followsAnew())))) {
            users.computeIfAbsent(used, _ -> new TreeSet<>()).add(user);
        }
    }

    private void inUse(ObjectRef used, SortedSet<ObjectRef> all) {
        String need = all.size() == 1 ? " needs it" : " and " + (all.size() - 1) + " more need it";
        after.refuseRemoval(used, after.place(used, "type"), all.getFirst() + need, howToFree(all));
    }

    private static String howToFree(SortedSet<ObjectRef> users) {
        if (users.stream().anyMatch(user -> user.kind() != Kind.JOB)) {
            return "first change or delete the connectors, and delete the jobs, also ended ones";
        }
        return "an ended job counts until its keep time has passed. To delete the jobs now, with their results: hadron delete "
                + String.join(
                        " ", users.stream().limit(NAMED_JOBS).map(ObjectRef::toString).toList())
                + " --allow-data-loss";
    }

    private void checkStage(ObjectRef user, WorkSpec spec) {
        String name = spec.pipeline();
        String stage = spec.stageName();
        if (name == null || stage == null) {
            return;
        }
        ObjectRef ref = sibling(user, Kind.PIPELINE, name);
        PipelineSpec pipeline = pipelines.get(ref);
        if (pipeline == null) {
            return;
        }
        int index = pipeline.stageIndex(stage);
        if (index >= 0) {
            if (!pipeline.stages().get(index).hasWorker()) {
                refuseWait(user, ref, stage, index);
            }
            return;
        }
        problems.add(
                after.touches(user)
                        ? new Problem(
                                ProblemCode.UNKNOWN_STAGE,
                                after.place(user, "stage"),
                                user + ": " + ref + " has no stage " + stage,
                                "its stages are "
                                        + String.join(
                                                ", ",
                                                pipeline.stages().stream()
                                                        .map(StageSpec::name)
                                                        .toList()))
                        : new Problem(
                                ProblemCode.IN_USE,
                                after.place(ref, "stages"),
                                ref + " cannot lose the stage " + stage + ": " + user + " needs it",
                                "delete or change the connector first"));
    }

    private void refuseWait(ObjectRef user, ObjectRef pipeline, String stage, int index) {
        problems.add(
                after.touches(user)
                        ? new Problem(
                                ProblemCode.INVALID_VALUE,
                                after.place(user, "stage"),
                                user
                                        + ": the stage "
                                        + stage
                                        + " of "
                                        + pipeline
                                        + " is a wait or a call, which takes no worker",
                                "name a stage without 'await' or 'call'")
                        : new Problem(
                                ProblemCode.IN_USE,
                                after.place(pipeline, "stages[" + index + "].await"),
                                pipeline
                                        + " cannot turn "
                                        + stage
                                        + " into a wait or a call: "
                                        + user
                                        + " works on it",
                                "delete or change the connector first"));
    }

    /** A job ends, and a trigger may end a loop, so neither feeds a stream here. */
    static SortedMap<ObjectRef, List<ObjectRef>> feeds(
            Map<ObjectRef, WorkSpec> work, Map<ObjectRef, PipelineSpec> pipelines) {
        SortedMap<ObjectRef, List<ObjectRef>> feeds = new TreeMap<>();
        work.forEach((ref, spec) -> {
            String input = spec.reads();
            String output = Objects.requireNonNullElse(spec.job(), spec).output();
            if (input != null
                    && output != null
                    && (ref.kind() == Kind.CONNECTOR || input.equals(output))) {
                link(feeds, input, ref, List.of(sibling(ref, Kind.STREAM, output)));
            }
        });
        pipelines.forEach((ref, spec) -> {
            if (PipelineRelations.takesAll(spec)) {
                link(
                        feeds,
                        spec.input().value(),
                        ref,
                        PipelineRelations.alwaysWritten(ref.qualified(), spec).stream()
                                .map(ObjectRef::stream)
                                .toList());
            }
        });
        return feeds;
    }

    private void checkLoops() {
        for (List<ObjectRef> ring : Rings.in(feeds(work, pipelines))) {
            if (ring.stream().anyMatch(work::containsKey)) {
                Place place =
                        ring.stream()
                                .filter(ref -> ref.kind() != Kind.STREAM && after.touches(ref))
                                .findFirst()
                                .map(ref -> after.place(ref, "output"))
                                .orElse(Place.NONE);
                problems.add(
                        new Problem(
                                ProblemCode.INVALID_VALUE,
                                place,
                                "records would run in a loop: "
                                        + String.join(
                                                " -> ",
                                                ring.stream().map(ObjectRef::toString).toList()),
                                "write the output to another stream"));
            }
        }
    }

    static void link(
            Map<ObjectRef, List<ObjectRef>> feeds,
            String input,
            ObjectRef reader,
            List<ObjectRef> outputs) {
        feeds.computeIfAbsent(sibling(reader, Kind.STREAM, input), _ -> new ArrayList<>())
                .add(reader);
        feeds.put(reader, outputs);
    }

    private static ObjectRef sibling(ObjectRef ref, Kind kind, String name) {
        return new ObjectRef(kind, ref.namespace(), name);
    }
}
