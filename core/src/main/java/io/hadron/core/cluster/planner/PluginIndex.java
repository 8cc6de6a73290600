package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject.WorkInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the plugins behind a name in a document, in the same way as workers do. */
public final class PluginIndex {
    private final MetadataView state;
    private @Nullable Map<String, List<WorkInfo>> byType;

    public PluginIndex(MetadataView state) {
        this.state = state;
    }

    /**
     * Returns the plugin of this name, or else all plugins that have a type of this name.
     *
     * @param field the field of the user that holds the name: source, sink or run
     */
    public List<WorkInfo> offering(ObjectRef user, String field, String name) {
        if (state.object(new ObjectRef(Kind.PLUGIN, user.namespace(), name))
                instanceof WorkInfo named) {
            return List.of(named);
        }
        String run = user.kind() == Kind.JOB ? "job" : "stage";
        return byType().getOrDefault(
                        user.namespace() + "/" + (field.equals("run") ? run : field) + ":" + name,
                        List.of());
    }

    private Map<String, List<WorkInfo>> byType() {
        if (byType == null) {
            byType = new TreeMap<>();
            for (WorkInfo plugin : state.work()) {
                String types = plugin.spec().get("types");
                if (types != null) {
                    for (String type : types.split(",", -1)) {
                        byType.computeIfAbsent(
                                        plugin.name().namespace() + "/" + type,
                                        _ -> new ArrayList<>())
                                .add(plugin);
                    }
                }
            }
        }
        return byType;
    }
}
