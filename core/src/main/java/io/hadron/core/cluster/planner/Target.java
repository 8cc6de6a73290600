package io.hadron.core.cluster.planner;

import io.hadron.core.fields.KindDefinition;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QuotedText;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Spec;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The labels and the complete spec that an object has, or is to get. */
public record Target(Labels labels, Spec spec) {
    private static final String LABELS = "metadata.labels.";

    public static Target of(SchemaObject object) {
        return new Target(object.meta().labels(), object.spec());
    }

    /** Returns the fields that differ, by their paths in documents. Null stands for no object. */
    static List<FieldChange> difference(@Nullable Target now, @Nullable Target next) {
        Map<String, String> from = now == null ? Map.of() : now.texts();
        Map<String, String> to = next == null ? Map.of() : next.texts();
        Set<String> paths = new LinkedHashSet<>(to.keySet());
        paths.addAll(from.keySet());
        List<FieldChange> changes = new ArrayList<>();
        for (String path : paths) {
            String before = from.getOrDefault(path, "");
            String after = to.getOrDefault(path, "");
            if (!before.equals(after)) {
                changes.add(new FieldChange(path, before, after));
            }
        }
        return changes;
    }

    /**
     * From feature level 17 on, an empty label differs from none. A topic's config can be empty.
     */
    static List<FieldChange> difference(Target now, Target next, int featureLevel) {
        List<FieldChange> changes = difference(now, next);
        if (featureLevel >= FeatureLevel.FROM_KAFKA) {
            next.emptyLabelsNotIn(now)
                    .forEach(path -> changes.add(new FieldChange(path, "", shown(""))));
            now.emptyLabelsNotIn(next)
                    .forEach(path -> changes.add(new FieldChange(path, shown(""), "")));
        }
        return changes;
    }

    private List<String> emptyLabelsNotIn(Target other) {
        return labels.values().entrySet().stream()
                .filter(label ->
                        label.getValue().isEmpty()
                                && !other.labels.values().containsKey(label.getKey()))
                .map(label -> LABELS + label.getKey())
                .toList();
    }

    private Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        labels.values().forEach((key, value) -> texts.put(LABELS + key, value));
        if (spec instanceof WorkSpec work) {
            work.fields().forEach((path, value) -> texts.put("spec." + path, shown(value)));
        } else {
            KindDefinition.of(spec.kind()).flatten(spec, texts);
        }
        return texts;
    }

    private static String shown(String value) {
        String quoted = QuotedText.of(value);
        return !value.isEmpty() && quoted.length() == value.length() + 2 ? value : quoted;
    }
}
