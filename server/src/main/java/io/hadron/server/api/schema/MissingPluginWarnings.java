package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.PluginIndex;
import io.hadron.core.model.CodeRef;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Spelling;
import io.hadron.core.model.WorkSpec;
import io.hadron.ddl.BuiltInTypes;
import io.hadron.proto.wire.Change;
import io.hadron.proto.wire.ChangeResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Warns of code that is neither built in nor pushed. A worker may still have it in a local jar. */
public final class MissingPluginWarnings {
    private MissingPluginWarnings() {}

    public static ChangeResponse warn(MetadataView view, Plan plan, ChangeResponse response) {
        PluginIndex plugins = new PluginIndex(view);
        Map<io.hadron.proto.wire.ObjectRef, List<String>> warnings = new HashMap<>();
        for (PlannedChange change : plan.changes()) {
            if (change.action() != ChangeAction.NONE && change.spec() instanceof WorkSpec work) {
                warnings.put(
                        SchemaWireCodec.ref(change.ref()),
                        of(plugins, change.ref(), Objects.requireNonNullElse(work.job(), work)));
            }
        }
        ChangeResponse.Builder warned = response.toBuilder();
        for (Change.Builder change : warned.getChangesBuilderList()) {
            change.addAllWarnings(warnings.getOrDefault(change.getObject(), List.of()));
        }
        return warned.build();
    }

    private static List<String> of(PluginIndex plugins, ObjectRef user, WorkSpec spec) {
        List<String> warnings = new ArrayList<>();
        for (String field : WorkSpec.CODE_FIELDS) {
            CodeRef code = spec.code(field);
            List<String> builtIn = BuiltInTypes.names(field);
            if (code != null
                    && !builtIn.contains(code.name())
                    && plugins.offering(user, field, code.name()).stream()
                            .allMatch(plugin -> plugin.spec().sha256() == null)) {
                warnings.add(
                        (field
                                        + " "
                                        + code.name()
                                        + " is neither built in nor pushed: it waits for hadron plugin push, or for a worker with --plugin. "
                                        + Spelling.didYouMean(code.name(), builtIn))
                                .strip());
            }
        }
        return warnings;
    }
}
