package io.hadron.core.cluster.planner;

import io.hadron.core.model.Dedupe;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns objects into field paths and texts, to compare them. The paths are those of documents. */
final class SpecFields {
    private SpecFields() {}

    static Map<String, String> of(Target target) {
        return switch (target) {
            case Target.NamespaceTarget(Labels labels) -> labels(labels);
            case Target.StreamTarget(Labels labels, StreamSpec spec) -> stream(labels, spec);
            case Target.GroupTarget(Labels labels, GroupSpec spec) -> group(labels, spec);
            case Target.PipelineTarget(Labels labels, PipelineSpec spec) -> pipeline(labels, spec);
        };
    }

    static Map<String, String> of(SchemaObject object) {
        return of(target(object));
    }

    static Target target(SchemaObject object) {
        Labels labels = object.meta().labels();
        return switch (object) {
            case SchemaObject.NamespaceInfo namespace -> new Target.NamespaceTarget(labels);
            case SchemaObject.StreamInfo stream -> new Target.StreamTarget(labels, stream.spec());
            case SchemaObject.GroupInfo group -> new Target.GroupTarget(labels, group.spec());
            case SchemaObject.PipelineInfo pipeline ->
                    new Target.PipelineTarget(labels, pipeline.spec());
        };
    }

    static List<FieldChange> difference(Map<String, String> from, Map<String, String> to) {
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

    private static Map<String, String> labels(Labels labels) {
        Map<String, String> fields = new LinkedHashMap<>();
        labels.values().forEach((key, value) -> fields.put("metadata.labels." + key, value));
        return fields;
    }

    private static Map<String, String> stream(Labels labels, StreamSpec spec) {
        Map<String, String> fields = labels(labels);
        fields.put("spec.type", spec.type().text());
        fields.put("spec.partitions", Integer.toString(spec.partitions()));
        fields.put("spec.replicas", Integer.toString(spec.replicas()));
        Retention retention = spec.retention();
        putIfSet(fields, "spec.retention.time", text(retention.time()));
        putIfSet(fields, "spec.retention.size", retention.size());
        fields.put("spec.maxRecordSize", spec.maxRecordSize().toString());
        Dedupe dedupe = spec.dedupe();
        if (dedupe != null) {
            fields.put("spec.dedupe.ids", dedupe.ids().text());
            fields.put("spec.dedupe.horizon", DurationText.format(dedupe.horizon()));
            fields.put("spec.dedupe.maxIds", Integer.toString(dedupe.maxIds()));
        }
        return fields;
    }

    private static Map<String, String> group(Labels labels, GroupSpec spec) {
        Map<String, String> fields = labels(labels);
        GroupSpec.DeliveryPolicy delivery = spec.delivery();
        fields.put("spec.stream", spec.stream().value());
        fields.put("spec.ordering", spec.ordering().text());
        if (spec.ordering() == Ordering.KEY) {
            fields.put("spec.onFailure", spec.onFailure().text());
        }
        fields.put("spec.maxInFlight", Integer.toString(delivery.maxInFlight()));
        fields.put("spec.maxDeliveries", Integer.toString(delivery.maxDeliveries()));
        fields.put("spec.backoff.from", DurationText.format(delivery.backoff().from()));
        fields.put("spec.backoff.to", DurationText.format(delivery.backoff().to()));
        putIfSet(fields, "spec.ackTimeout", text(delivery.ackTimeout()));
        fields.put("spec.maxOutstanding", Integer.toString(delivery.maxOutstanding()));
        putIfSet(fields, "spec.deadLetter", spec.deadLetter());
        fields.put("spec.start", spec.start().toString());
        fields.put("spec.openTransactions", spec.openTransactions().text());
        return fields;
    }

    private static Map<String, String> pipeline(Labels labels, PipelineSpec spec) {
        Map<String, String> fields = labels(labels);
        fields.put("spec.input", spec.input().value());
        fields.put("spec.triggers", joined(spec.triggers()));
        fields.put("spec.maxParallel", Integer.toString(spec.maxParallel()));
        fields.put("spec.ordering", spec.ordering().text());
        fields.put("spec.start", spec.start().toString());
        fields.put("spec.history", Integer.toString(spec.history()));
        putIfSet(fields, "spec.deadLetter", spec.deadLetter());
        fields.put("spec.stages", joined(spec.stages().stream().map(StageSpec::name).toList()));
        for (StageSpec stage : spec.stages()) {
            String path = "spec.stages." + stage.name();
            fields.put(path + ".after", joined(stage.after()));
            fields.put(path + ".dependencies", joined(stage.dependencies()));
            fields.put(
                    path + ".outputs",
                    joined(
                            stage.outputs().stream()
                                    .map(output -> output.name() + " to " + output.stream())
                                    .toList()));
            fields.put(path + ".timeout", DurationText.format(stage.timeout()));
            fields.put(path + ".retry.maxAttempts", Integer.toString(stage.maxAttempts()));
            fields.put(path + ".retry.backoff.from", DurationText.format(stage.backoff().from()));
            fields.put(path + ".retry.backoff.to", DurationText.format(stage.backoff().to()));
        }
        return fields;
    }

    private static String joined(List<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static @Nullable String text(@Nullable Duration duration) {
        return duration == null ? null : DurationText.format(duration);
    }

    private static void putIfSet(Map<String, String> fields, String path, @Nullable Object value) {
        if (value != null) {
            fields.put(path, value.toString());
        }
    }
}
