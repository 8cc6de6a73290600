package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronException;
import io.hadron.client.Problem;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the problems of pipeline documents as an admin gets them. */
class DocumentsTest extends LocalTest {
    private static final String WRONG =
            """
            kind: Pipeline
            metadata: {name: p}
            spec:
              input: in
              stages:
                - name: a
                  after: [c]
                  outputs:
                    - {name: o, stream: out}
                    - {name: o, stream: nowhere}
                - {name: b, dependencies: [a.x]}
                - name: c
                  after:
                    - b
                    - z
                - {name: b}
            """;

    private List<Problem> problems(String documents) {
        return hadron.admin().plan(ChangeSet.of("p.yaml", documents)).problems();
    }

    @Test
    void allProblemsComeAtOnceWithTheirLines() {
        List<Problem> planned = problems(WRONG);
        assertThat(planned)
                .extracting(problem -> problem.line() + " " + problem.code())
                .containsExactlyInAnyOrder(
                        "6 PIPELINE_CYCLE",
                        "10 DUPLICATE_OUTPUT",
                        "10 UNKNOWN_STREAM",
                        "11 UNKNOWN_OUTPUT",
                        "15 UNKNOWN_STAGE",
                        "16 DUPLICATE_STAGE");
        assertThat(planned.getFirst().message()).endsWith("a -> c -> b -> a");
        assertThatThrownBy(() -> hadron.admin().apply(ChangeSet.of("p.yaml", WRONG)))
                .isInstanceOfSatisfying(
                        HadronException.InvalidDdl.class,
                        e -> assertThat(e.problems()).containsExactlyInAnyOrderElementsOf(planned));
        assertThat(hadron.admin().lint(ChangeSet.of("p.yaml", WRONG)).problems()).hasSize(5);
    }

    @Test
    void valuesAreChecked() {
        assertThat(
                        problems(
                                "{kind: Pipeline, metadata: {name: p}, spec: {input: in, deadLetter: in, triggers: ['a.>.b'], maxParallel: 0, stages: [{name: a.b, timeout: 1ms, after: c, colour: red}, d]}}"))
                .extracting(problem -> problem.message().replaceAll("[: ].*", ""))
                .containsExactlyInAnyOrder(
                        "spec.deadLetter",
                        "spec.triggers[0]",
                        "spec.maxParallel",
                        "spec.stages[0].name",
                        "spec.stages[0].timeout",
                        "spec.stages[0].after",
                        "unknown",
                        "spec.stages[1]");
    }

    @Test
    void theLargestPipelineFitsAndOneMoreStageDoesNot() {
        String outputs =
                IntStream.range(0, 16)
                        .mapToObj(i -> "{name: o" + i + ", stream: out}")
                        .collect(Collectors.joining(", "));
        String stages =
                IntStream.range(0, 100)
                        .mapToObj(i -> "{name: s" + i + ", outputs: [" + outputs + "]}")
                        .collect(Collectors.joining(",\n "));
        pipeline("stages: [" + stages + "]");
        assertThat(
                        problems(
                                "{kind: Pipeline, metadata: {name: p}, spec: {input: in, stages: [{name: more}, "
                                        + stages
                                        + "]}}"))
                .extracting(Problem::code)
                .containsExactly("LIMIT_EXCEEDED");
    }

    @Test
    void pipelinesThatFeedEachOtherAreRefused() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        String back =
                "{kind: Pipeline, metadata: {name: q}, spec: {input: out, %s stages: [{name: a, outputs: [{name: o, stream: in}]}]}}";
        assertThat(problems(back.formatted("")))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.code()).isEqualTo("ENDLESS_PIPELINE");
                    assertThat(problem.message())
                            .endsWith(
                                    "default/in -> Pipeline/default/p -> default/out -> Pipeline/default/q -> default/in");
                });
        assertThat(problems(back.formatted("triggers: [some.type],"))).isEmpty();
    }

    @Test
    void streamsInUseAndInstancesAreProtected() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        for (String stream : List.of("in", "out")) {
            assertFails(
                    ErrorCode.IN_USE,
                    () ->
                            hadron.admin()
                                    .delete(
                                            List.of(new ObjectRef("Stream", "default", stream)),
                                            true));
        }
        assertFails(
                ErrorCode.DATA_LOSS_NOT_ALLOWED,
                () ->
                        hadron.admin()
                                .delete(List.of(new ObjectRef("Pipeline", "default", "p")), false));
    }

    @Test
    void theRenderedDocumentIsTheSameObject() {
        hadron.applyYaml(
                "{kind: Namespace, metadata: {name: other}}\n---\n{kind: Stream, metadata: {namespace: other, name: s}}");
        pipeline(
                "triggers: ['a.*', '>'], ordering: key, history: 5, deadLetter: letters, start: 2026-01-31T08:00:00Z, stages: [{name: '1', outputs: [{name: 'no', namespace: other, stream: s}]},"
                        + " {name: b, after: ['1'], dependencies: [1.no], timeout: 90s, retry: {maxAttempts: 2, backoff: {to: 1d}}}]");
        String rendered = hadron.admin().get("Pipeline", "default", "p").getFirst().yaml();
        assertThat(hadron.admin().plan(ChangeSet.of("p.yaml", rendered)).changes())
                .singleElement()
                .satisfies(change -> assertThat(change.action()).isEqualTo("none"));
    }
}
