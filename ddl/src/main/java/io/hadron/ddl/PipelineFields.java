package io.hadron.ddl;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.TypePattern;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the spec of a Pipeline. The planner checks that the stages fit together. */
final class PipelineFields {
    private PipelineFields() {}

    /**
     * Returns the spec, or an empty result if the input is missing or invalid. Problems are
     * reported to the reader.
     */
    static Optional<PipelineSpec> read(FieldReader spec, NamespaceName namespace) {
        spec.require("input");
        Optional<ObjectName> input = spec.parsed("input", ObjectName::ofStream);
        List<String> triggers = spec.values("triggers", PipelineFields::trigger);
        int maxParallel =
                spec.integer("maxParallel", 1, PipelineSpec.MAX_PARALLEL)
                        .orElse(PipelineSpec.DEFAULT_PARALLEL);
        Ordering ordering =
                spec.word("ordering", Ordering::of, GroupFields.ORDERINGS).orElse(Ordering.NONE);
        StartPosition start =
                spec.parsed("start", StartPosition::parse).orElse(new StartPosition.Latest());
        int history =
                spec.integer("history", 0, PipelineSpec.MAX_HISTORY)
                        .orElse(PipelineSpec.DEFAULT_HISTORY);
        Optional<ObjectName> deadLetter = spec.parsed("deadLetter", ObjectName::ofStream);
        if (deadLetter.isPresent() && deadLetter.equals(input)) {
            spec.problem(
                    "deadLetter", "names the input: the pipeline would run its own dead letters");
        }
        spec.require("stages");
        List<StageSpec> stages = spec.mappings("stages", fields -> stage(fields, namespace));
        if (spec.isEmptyList("stages")) {
            spec.problem("stages", "a pipeline needs at least one stage");
        }
        return input.map(name ->
                new PipelineSpec(
                        name,
                        triggers,
                        maxParallel,
                        ordering,
                        start,
                        history,
                        deadLetter.orElse(null),
                        stages,
                        false));
    }

    private static String trigger(String text) {
        var _ = TypePattern.parse(text);
        return text;
    }

    private static Optional<StageSpec> stage(FieldReader fields, NamespaceName namespace) {
        fields.require("name");
        Optional<String> name = fields.parsed("name", StageSpec::checkName);
        List<String> after = fields.values("after", StageSpec::checkName);
        List<StageSpec.Dependency> dependencies =
                fields.values("dependencies", StageSpec.Dependency::parse);
        List<StageSpec.Output> outputs =
                fields.mappings("outputs", output -> output(output, namespace));
        Duration timeout =
                fields.parsed("timeout", text -> StageSpec.checkTimeout(DurationText.parse(text)))
                        .orElse(StageSpec.DEFAULT_TIMEOUT);
        FieldReader retry = fields.mapping("retry");
        int attempts =
                retry.integer("maxAttempts", 1, StageSpec.MAX_ATTEMPTS)
                        .orElse(StageSpec.DEFAULT_ATTEMPTS);
        Backoff backoff = GroupFields.backoff(retry);
        retry.finish();
        return name.map(text ->
                new StageSpec(
                        text,
                        after,
                        dependencies,
                        outputs,
                        timeout,
                        attempts,
                        backoff,
                        null,
                        null,
                        List.of()));
    }

    private static Optional<StageSpec.Output> output(FieldReader fields, NamespaceName own) {
        fields.require("name");
        fields.require("stream");
        Optional<String> name = fields.parsed("name", StageSpec::checkName);
        Optional<ObjectName> stream = fields.parsed("stream", ObjectName::ofStream);
        NamespaceName namespace = fields.parsed("namespace", NamespaceName::new).orElse(own);
        if (fields.has("namespace") && namespace.equals(NamespaceName.SYSTEM)) {
            fields.problem("namespace", namespace + " belongs to the broker");
        }
        return name.flatMap(text ->
                stream.map(to -> new StageSpec.Output(text, new QualifiedName(namespace, to))));
    }
}
