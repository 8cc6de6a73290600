package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.CodeRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.Skips;
import io.hadron.core.model.SourceCheck;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rules for changes of a connector, job, account or plugin. */
public final class WorkChanges {
    /**
     * The settings that select the input of a source. Its checkpoints are void for another input.
     */
    private static final List<String> PLACES =
            List.of("path", "bucket", "stream", "topic", "queue", "table");

    /** The settings that give the table of {@code changes} its meaning. */
    private static final List<String> REVISIONS = List.of("id", "revision", "format");

    private WorkChanges() {}

    /**
     * Adds the values that the cluster keeps for a document: versions of plugins, the last reset,
     * and skips.
     */
    static WorkSpec resolve(
            PluginIndex plugins, ObjectRef ref, WorkSpec spec, @Nullable WorkInfo now) {
        if (spec.kind() == Kind.JOB) {
            return pinned(plugins, ref, spec, now);
        }
        if (now == null) {
            return SourceCheck.resolve(null, spec, true);
        }
        if (spec.kind() == Kind.PLUGIN && spec.sha256() == null) {
            return now.spec();
        }
        WorkSpec next =
                spec.reset() == null
                                && identity(now.spec()).equals(identity(spec))
                                && spec.mirror() == null
                        ? spec.with("reset", now.spec().reset())
                        : spec;
        if (next.get(Skips.FIELD) == null
                && spec.mirror() == null
                && identity(now.spec()).equals(identity(spec))) {
            next = next.with(Skips.FIELD, now.spec().get(Skips.FIELD));
        }
        return SourceCheck.resolve(now.spec(), next, startsAfresh(now.spec(), next));
    }

    private static WorkSpec pinned(
            PluginIndex plugins, ObjectRef job, WorkSpec given, @Nullable WorkInfo now) {
        WorkSpec spec = given;
        for (String field : WorkSpec.CODE_FIELDS) {
            CodeRef code = spec.code(field);
            if (code == null || code.sha256() != null) {
                continue;
            }
            List<WorkInfo> offers = plugins.offering(job, field, code.name());
            CodeRef stored = now == null ? null : now.spec().code(field);
            if (stored != null && stored.name().equals(code.name())) {
                spec = spec.with(field, stored.toString());
            } else if (offers.size() == 1) {
                spec =
                        spec.with(
                                field,
                                new CodeRef(code.name(), offers.getFirst().spec().sha256())
                                        .toString());
            }
        }
        return spec;
    }

    /**
     * A reset or a skip sends back the document that it has read, and must not undo a change made
     * meanwhile.
     */
    static boolean isOutdated(WorkInfo now, Labels labels, WorkSpec spec, String field) {
        String order = spec.get(field);
        return order != null
                && spec.mirror() == null
                && !order.equals(now.spec().get(field))
                && !(labels.equals(now.meta().labels())
                        && spec.equals(now.spec().with(field, order)));
    }

    static boolean startsAfresh(WorkSpec now, WorkSpec next) {
        return !identity(now).equals(identity(next))
                || !Objects.equals(now.reset(), next.reset())
                || !Objects.equals(now.mirror(), next.mirror());
    }

    /**
     * Returns true for a reset or a skip by hand. Like the seek of a group, it leaves the object
     * with its branch.
     */
    public static boolean isReset(
            SchemaObject now, @Nullable Target target, ChangeSet.Options options) {
        return options.managed() == null
                && !options.takeOver()
                && now instanceof WorkInfo work
                && target instanceof Target(_, WorkSpec next)
                && target.labels().equals(work.meta().labels())
                && SourceCheck.without(next)
                        .equals(
                                SourceCheck.without(work.spec())
                                        .with("reset", next.reset())
                                        .with(Skips.FIELD, next.get(Skips.FIELD)));
    }

    /** Returns true for a skip by hand, which also leaves the object with its branch. */
    public static boolean isSkip(SchemaObject now, Target target, ChangeSet.Options options) {
        return isReset(now, target, options)
                && now instanceof WorkInfo work
                && target instanceof Target(_, WorkSpec next)
                && !Objects.equals(work.spec().get(Skips.FIELD), next.get(Skips.FIELD));
    }

    private static Map<String, String> identity(WorkSpec spec) {
        CodeRef source = spec.source();
        if (source == null) {
            return Map.of("input", Objects.toString(spec.input(), ""));
        }
        Map<String, String> fields = new TreeMap<>(spec.config());
        fields.keySet()
                .removeIf(name ->
                        !PLACES.contains(name)
                                && !(Owned.TABLE.belongsTo(spec) && REVISIONS.contains(name)));
        fields.put("source", source.name());
        return fields;
    }

    /** Names the promises that a change in place breaks. */
    static List<String> warnings(WorkSpec now, WorkSpec next) {
        List<String> warnings = new ArrayList<>();
        if (OwnedObjects.horizon(next).compareTo(OwnedObjects.horizon(now)) > 0) {
            warnings.add("files beyond the old maxAge may be forgotten, and are then read again");
        }
        if (now.source() != null && !Objects.equals(now.account(), next.account())) {
            warnings.add(
                    "it keeps its checkpoints; if the new account has other data, use hadron connector reset");
        }
        if (now.source() != null && !Objects.equals(now.output(), next.output())) {
            warnings.add(
                    "the new output gets only input that was not read yet; for all of it, use hadron connector reset");
        }
        if (now.keyOrdered() != next.keyOrdered()) {
            warnings.add("later records of a key may pass the records that the sink has reached");
        }
        return warnings;
    }

    static List<String> lossOfDeletion(WorkSpec spec) {
        if (spec.kind() == Kind.JOB) {
            return List.of("the job's tasks and its result are lost");
        }
        if (spec.kind() == Kind.PLUGIN) {
            return List.of("all versions of the plugin are lost");
        }
        return spec.source() == null && spec.sink() == null
                ? List.of()
                : List.of("its progress and its parked work are lost, so input may be read again");
    }
}
