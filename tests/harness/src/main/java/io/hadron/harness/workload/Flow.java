package io.hadron.harness.workload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One revision of the pipeline that scenarios run. Each stage has outputs, so the streams show
 * which call completed it.
 *
 * @param stages by name
 */
public record Flow(int revision, Map<String, Step> stages) {
    public static final String PIPELINE = "flow";
    public static final String INPUT = "flow-in";
    public static final String OUT = "flow-out";

    /** Takes the outputs of the stage {@code left}, up to 256 KiB each. */
    public static final String SIDE = "flow-side";

    static final String TRIGGER = "flow.wanted";

    /** Two branches that part and meet again. */
    public static final Flow DIAMOND =
            new Flow(
                    1,
                    Map.of(
                            "split", new Step(List.of(), List.of("part")),
                            "left", new Step(List.of("split.part"), List.of("one", "two")),
                            "right", new Step(List.of("split.part"), List.of("one")),
                            "join", new Step(List.of("left.one", "right.one"), List.of("whole"))));

    /** The diamond with one stage removed, one added and two changed. */
    public static final Flow CHANGED =
            new Flow(
                    2,
                    Map.of(
                            "split", new Step(List.of(), List.of("part")),
                            "left", new Step(List.of("split.part"), List.of("one", "three")),
                            "audit", new Step(List.of("left.one"), List.of("report")),
                            "join",
                                    new Step(
                                            List.of("left.three", "audit.report"),
                                            List.of("whole"))));

    /** The dependencies and the outputs of a stage. */
    public record Step(List<String> inputs, List<String> outputs) {}

    /** Returns the documents of the streams. */
    public static String streams(int sideReplicas) {
        return """
        {kind: Stream, metadata: {name: %s}, spec: {partitions: 3}}
        ---
        {kind: Stream, metadata: {name: %s}, spec: {partitions: 3}}
        ---
        {kind: Stream, metadata: {name: %s}, spec: {replicas: %d, maxRecordSize: 256KiB}}
        """
                .formatted(INPUT, OUT, SIDE, sideReplicas);
    }

    /** Returns the document of the pipeline. Instances of one key run in order. */
    public String ddl(Duration timeout, int attempts) {
        var text =
                new StringBuilder(
                        """
                        kind: Pipeline
                        metadata: {name: %s}
                        spec:
                          input: %s
                          triggers: [%s]
                          start: latest
                          ordering: key
                          stages:
                        """
                                .formatted(PIPELINE, INPUT, TRIGGER));
        new TreeMap<>(stages)
                .forEach((name, step) ->
                        text.append(
                                """
                                    - name: %s
                                      dependencies: %s
                                      outputs: %s
                                      timeout: %dms
                                      retry: {maxAttempts: %d, backoff: {from: 20ms, to: 200ms}}
                                """
                                        .formatted(
                                                name,
                                                step.inputs(),
                                                outputs(name, step),
                                                timeout.toMillis(),
                                                attempts)));
        return text.toString();
    }

    private static List<String> outputs(String stage, Step step) {
        String stream = stage.equals("left") ? SIDE : OUT;
        return step.outputs().stream()
                .map(name -> "{name: " + name + ", stream: " + stream + "}")
                .toList();
    }
}
