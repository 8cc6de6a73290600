package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject.DesiredWork;
import io.hadron.core.model.CodeRef;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.WorkSpec;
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
     * Adds the values that the cluster keeps for a document: versions of plugins, and the last
     * reset.
     */
    static WorkSpec resolve(MetadataView state, DesiredWork wish, @Nullable WorkInfo now) {
        WorkSpec spec = wish.spec();
        if (spec.kind() == Kind.JOB) {
            return pinned(state, wish, now);
        }
        if (now == null) {
            return spec;
        }
        if (spec.kind() == Kind.PLUGIN && spec.sha256() == null) {
            return now.spec();
        }
        return spec.reset() == null && identity(now.spec()).equals(identity(spec))
                ? spec.with("reset", now.spec().reset())
                : spec;
    }

    private static WorkSpec pinned(MetadataView state, DesiredWork job, @Nullable WorkInfo now) {
        WorkSpec spec = job.spec();
        for (String field : WorkSpec.CODE_FIELDS) {
            CodeRef code = spec.code(field);
            if (code == null || code.sha256() != null) {
                continue;
            }
            CodeRef stored = now == null ? null : now.spec().code(field);
            if (stored != null && stored.name().equals(code.name())) {
                spec = spec.with(field, stored.toString());
            } else if (state.object(new ObjectRef(Kind.PLUGIN, job.ref().namespace(), code.name()))
                    instanceof WorkInfo plugin) {
                spec =
                        spec.with(
                                field, new CodeRef(code.name(), plugin.spec().sha256()).toString());
            }
        }
        return spec;
    }

    static boolean startsAfresh(WorkSpec now, WorkSpec next) {
        return !identity(now).equals(identity(next)) || !Objects.equals(now.reset(), next.reset());
    }

    /**
     * Returns true for a reset by hand. Like the seek of a group, it leaves the object with its
     * branch.
     */
    public static boolean isReset(
            SchemaObject now, @Nullable Target target, ChangeSet.Options options) {
        return options.managed() == null
                && !options.takeOver()
                && now instanceof WorkInfo work
                && target instanceof Target.WorkTarget next
                && next.labels().equals(work.meta().labels())
                && next.spec().equals(work.spec().with("reset", next.spec().reset()));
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

    static List<String> lossOfDeletion(WorkSpec spec) {
        if (spec.kind() == Kind.JOB) {
            return List.of("the job's tasks and its result are lost");
        }
        if (spec.kind() == Kind.PLUGIN) {
            return List.of("all versions of the plugin are lost");
        }
        return spec.source() == null && spec.sink() == null
                ? List.of()
                : List.of("the connector's progress and its parked work are lost");
    }
}
