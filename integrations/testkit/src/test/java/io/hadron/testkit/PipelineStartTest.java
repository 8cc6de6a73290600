package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Problem;
import io.hadron.client.admin.ChangeSet;
import io.hadron.proto.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new pipeline neither skips stored records nor handles them unless its author says so. */
class PipelineStartTest extends LocalTest {
    private static final String STAGES = "stages: [{name: a}]";
    private static final String DOCUMENT =
            """
            kind: Pipeline
            metadata: {name: %s}
            spec:
              input: %s
              stages: [{name: a}]
            """;

    private List<Problem> problems(String documents) {
        return hadron.admin().plan(ChangeSet.of("p.yaml", documents)).problems();
    }

    private long started() {
        hadron.settle();
        return admin.describe("p").instances().started();
    }

    @ParameterizedTest
    @CsvSource({"start: first, 2", "start: latest, 1"})
    void anInputWithRecordsNeedsAStartAndTheAdviceWorks(String field, long instances) {
        publish("k", "stored");

        assertThat(problems(DOCUMENT.formatted("p", "in")))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.line()).isEqualTo(4);
                    assertThat(problem.message()).contains("spec.start", "has records");
                    assertThat(problem.advice()).contains(field);
                });
        assertFails(ErrorCode.INVALID_DDL, () -> pipeline(STAGES));

        pipeline(field + ", " + STAGES);
        publish("k", "new");
        assertThat(started()).isEqualTo(instances);
    }

    @Test
    void anEmptyInputNeedsNoneAndNeitherDoesALaterChange() {
        pipeline(STAGES);
        publish("k", "new");
        pipeline("history: 5, " + STAGES);

        assertThat(started()).isOne();
    }

    @Test
    void anInputWhoseRecordsAreDeletedNeedsNone() {
        hadron.admin().trim("in", 0, Long.parseLong(publish("k", "old").substring(2)) + 1);

        assertThat(problems(DOCUMENT.formatted("p", "in"))).isEmpty();
    }

    @Test
    void anotherInputIsCheckedAgain() {
        hadron.applyYaml(DOCUMENT.formatted("p", "out"));
        publish("k", "stored");

        assertThat(problems(DOCUMENT.formatted("p", "in")))
                .extracting(Problem::code)
                .contains("MISSING_FIELD");
    }

    @Test
    void anExportUnderAnotherNameDoesNotRepeatTheWork() {
        pipeline(STAGES);
        publish("k", "handled");
        String export = hadron.admin().get("Pipeline", "default", "p").getFirst().yaml();

        assertThat(problems(export.replace("name: p", "name: renamed")))
                .extracting(Problem::code)
                .containsExactly("MISSING_FIELD");
    }

    @Test
    void aMirrorWillHaveRecords() {
        String mirror =
                "{kind: Stream, metadata: {name: copy}, spec: {mirror: {restore: t}}}\n---\n";

        assertThat(problems(mirror + DOCUMENT.formatted("p", "copy")))
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("start", "mirror"));
    }
}
