package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.planner.DocumentDefaults;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In the tables, a slash begins a stage and a semicolon a field. {@code !} marks the wrong line.
 */
class WorkflowRulesTest {
    static String document(String triggers, String stages) {
        return "kind: Pipeline\nmetadata: {name: p}\nspec:\n  input: in\n  triggers: ["
                + triggers
                + "]\n  stages:"
                + (" / " + stages)
                        .replace(" / ", "\n    - name: ")
                        .replace("; ", "\n      ")
                        .replace("BRANCH", "await: {types: [ok], timeout: 1d, onTimeout: continue}")
                        .replace("ONE", "outputs: [{name: o}]")
                        .replace("MANY", "outputs: [{name: o, many: true}]");
    }

    private static List<String> problems(String document) {
        return DdlParser.parse(
                        List.of(new SourceFile("f", document.replace("!", ""))),
                        NamespaceName.DEFAULT)
                .lint()
                .stream()
                .map(it -> it.place().file() + ":" + it.place().line() + " " + it.message())
                .toList();
    }

    static void assertRefused(String document, String reason) {
        long line = document.substring(0, document.indexOf('!')).lines().count();
        assertThat(problems(document))
                .singleElement()
                .asString()
                .startsWith("f:" + line + " ")
                .contains(reason);
    }

    @Test
    void uniqueNoneMakesNoWorkflow() {
        // Only a workflow is refused for a repeated name.
        String document = document("go", "a / b; after: [a, a]") + "\n  unique: ";
        assertThat(problems(document + "none")).isEmpty();
        assertThat(problems(document + "key")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; !onFailure: [a] | a -> a
                    a; !onFailure: [b] / b; after: [a] | a -> b -> a
                    a; MANY; !each: a.o | a -> a
                    a; await: {types: [ok]}; !dependencies: [a.event] | a -> a
                    a; !onFailure: [x] | the stage x, which does not exist
                    a; !onFailure: [] | names no stage
                    a; !each: x.o | the stage x, which does not exist
                    a; MANY / b; !each: a.x | a.x, which does not exist
                    a; MANY / b; !each: a | STAGE.OUTPUT
                    a; ONE / b; !each: a.o | a single record
                    a; await: {types: [ok]} / b; !each: a.event | a single record
                    a; await: {timeout: 1s} / b; !dependencies: [a.event] | does not exist
                    a; !await: {} | is empty
                    a; !await: | is empty
                    a; !await: 5s | must be a mapping
                    a; !await: {type: [ok]} | unknown field
                    a; !await: {types: [], timeout: 1s} | is empty
                    a; !await: {types: [a..b]} | an empty word
                    a; !await: {types: [ok, ok]} | ok twice
                    a; await:;   types: [ok];   !timeout: 3651d | 100ms to 3650d
                    a; await: {types: [ok]}; !ONE | takes no worker
                    a; await: {types: [ok]}; !timeout: 1s | takes no worker
                    a; await: {types: [ok]}; !retry: {maxAttempts: 1} | takes no worker
                    a; MANY / b; await: {timeout: 1s}; !each: a.o | takes no worker
                    a; !outputs: [{name: o, namespace: x}] | stream is missing
                    a; !outputs: [{name: o, many: 3}] | true or false
                    a / b; !onFailure: [a, a] | a twice
                    a; MANY / b; !dependencies: [a.o, a.o] | a.o twice
                    a; ONE / h; onFailure: [a]; !dependencies: [a.o] | h can never run
                    a / b; after: [a] / c; after: [b]; ONE / h; onFailure: [a, b]; !dependencies: [c.o] | h can never run
                    a; ONE / b; MANY / h; onFailure: [b]; dependencies: [a.o]; !each: b.o | h can never run
                    a; MANY / b; each: a.o; ONE / h; onFailure: [a]; !each: b.o | h can never run
                    x; after: [a]; !dependencies: [h.o] / h; onFailure: [a]; ONE / a | x can never run
                    a / b / h; onFailure: [a, b]; ONE / x; after: [a, b]; !dependencies: [h.o] | x can never run
                    a; ONE / h; onFailure: [a] / g; onFailure: [h]; !dependencies: [a.o] | g can never run
                    a; ONE / h; onFailure: [a]; !dependencies: [a.o]; ONE / x; dependencies: [h.o] | h can never run
                    a / s; onFailure: [a]; await: {timeout: 1s} / h; !onFailure: [s] | a sleep does not fail
                    a; ONE; !uses: [b.o] / b; after: [a]; ONE | a -> b -> a
                    a; !uses: [x.o] | the stage x, which does not exist
                    a; ONE / b; !uses: [a.x] | a.x, which does not exist
                    a; ONE / b; !uses: [a] | STAGE.OUTPUT
                    a; ONE / b; !uses: [a.o, a.o] | a.o twice
                    a; ONE / b; dependencies: [a.o]; !uses: [a.o] | in both
                    a; ONE / h; onFailure: [a]; ONE / x; uses: [a.o]; !dependencies: [h.o] | x can never run
                    a; !retry: {onUnknown: skip} | onUnknown
                    a; !await: {types: [ok], timeout: 1s, onTimeout: skip} | onTimeout
                    a; await:;   types: [ok];   !onTimeout: continue | no time limit
                    a; !await: {onTimeout: continue} | no time limit
                    a; await:;   timeout: 1s;   !onTimeout: fail | a sleep always goes on
                    a; await: {types: [ok], timeout: 1s} / b; !uses: [a.timeout] | a.timeout, which does not exist
                    a; BRANCH / b; !dependencies: [a.event, a.timeout] | b is always skipped
                    a; BRANCH / b; dependencies: [a.timeout]; ONE / c; !dependencies: [a.event, b.o] | c is always skipped
                    """)
    void refuses(String stages, String reason) {
        assertRefused(document("go", stages), reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a; ONE / b; after: [a] / h; onFailure: [a, b]; dependencies: [a.o]",
                "a; ONE / b; ONE / h; onFailure: [a, b]; dependencies: [a.o, b.o]",
                "a; ONE / b; ONE / h; onFailure: [b]; dependencies: [a.o, b.o]",
                "a; MANY / b; each: a.o; ONE / h; onFailure: [b]; each: b.o",
                "a; MANY / b; each: a.o; dependencies: [a.o]",
                "a / h; onFailure: [a]; after: [a] / x; after: [a, h]",
                "a / b / h; onFailure: [a, b]; ONE / x; after: [a]; dependencies: [h.o]",
                "a / h; onFailure: [a]; await: {types: [ok]} / g; onFailure: [h]",
                // cancel --compensate stops the sleep.
                "s; await: {timeout: 14d} / h; onFailure: [s]",
                "a; BRANCH / b; dependencies: [a.timeout]; ONE / c; uses: [a.event, b.o]",
                // Released versions accept this.
                "a / b; after: [a, a]"
            })
    void accepts(String stages) {
        assertThat(problems(document("go", stages))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a, false", "a; ONE, true"})
    void olderNodesNeverSeeAWorkflowInTheirLog(String stages, boolean tooNew) {
        var parsed =
                DdlParser.parse(
                        List.of(new SourceFile("f", document("go", stages))),
                        NamespaceName.DEFAULT);
        var documents = DocumentDefaults.storable(MetadataState.genesis(), parsed.documents());
        var changes = ChangeSet.apply("", documents, ChangeSet.Options.NONE);
        var state = at(FeatureLevel.MIRRORS);
        assertThat(FeatureLevelGate.isTooNew(state, MetadataCommand.ApplyChangeSet.of(changes, 0)))
                .isEqualTo(tooNew);
    }

    @ParameterizedTest
    @CsvSource({
        "'', a, true",
        "a.b, a.b, true",
        "a.*, a.b, true",
        "a.b.c, a.>, true",
        "a.*.c, a.b.*, true",
        "a.b, a.c, false",
        "a.>, a, false",
        "a.*, a.b.c, false"
    })
    void noEventBothStartsAnInstanceAndEndsAWait(String trigger, String type, boolean fed) {
        String document = document(trigger, "w; await:;   !types: [" + type + "]");
        if (fed) {
            assertRefused(document, "fed by itself");
        } else {
            assertThat(problems(document)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | a | !cancelOn: [stop] | has no triggers
                    a.* | a | !cancelOn: [stop, a.b] | both a.b and the trigger a.*
                    go | a | !cancelOn: [stop, stop] | stop twice
                    go | a | !cancelOn: [a..b] | an empty word
                    go | a; !await: {types: [a.b]} | cancelOn: [a.>] | would cancel its instance
                    go | a; await: {timeout: 1s} | !earlyEvents: 1m | no event is awaited
                    go | a; BRANCH | !earlyEvents: 3651d | 100ms to 3650d
                    go | a | !dedupe: 1ms | 100ms to 3650d
                    """)
    void refusesRulesForEvents(String triggers, String stages, String field, String reason) {
        assertRefused(document(triggers, stages) + "\n  " + field, reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; ONE / b; !uses: [a.o] | ''
                    a; retry:;   !onUnknown: park | ''
                    a; !BRANCH | ''
                    a | !cancelOn: [stop]
                    a; await: {types: [ok]} | !earlyEvents: 1m
                    a | !dedupe: 1h
                    """)
    void aFieldOfOutcomesStaysOutOfTheLogBelowItsLevel(String stages, String field) {
        String document = document("go", stages) + "\n  unique: key\n  " + field;
        var parsed = DdlParser.parse(List.of(new SourceFile("f", document.replace("!", ""))));
        var documents = DocumentDefaults.storable(MetadataState.genesis(), parsed.documents());
        var changes = ChangeSet.apply("", documents, ChangeSet.Options.NONE);
        var command = MetadataCommand.ApplyChangeSet.of(changes, 0);

        assertThat(parsed.lint()).isEmpty();
        assertThat(FeatureLevelGate.isTooNew(at(FeatureLevel.OUTCOMES), command)).isFalse();
        assertThat(FeatureLevelGate.isTooNew(at(FeatureLevel.WORKFLOWS), command)).isTrue();
        assertThat(Planner.plan(at(FeatureLevel.WORKFLOWS), changes).problems())
                .filteredOn(problem -> problem.message().endsWith("needs feature level 13"))
                .map(problem -> (long) problem.place().line())
                .containsExactly(document.substring(0, document.indexOf('!')).lines().count());
    }

    private static MetadataState at(int level) {
        return MetadataMachine.apply(
                        MetadataState.genesis(), 1, new MetadataCommand.RaiseLevel(null, level, 0))
                .state();
    }

    private static String repeat(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    @Test
    void limitsWaitsAndTypes() {
        String waits = repeat(16, " / ", i -> "w" + i + "; await: {types: [ok]}");
        assertThat(problems(document("go", waits + " / s; await: {timeout: 1s}"))).isEmpty();
        assertRefused(document("go", waits + " / w; !await: {types: [ok]}"), "more than 16");
        assertRefused(
                document("go", "w; !await: {types: [" + repeat(101, ",", i -> "t" + i) + "]}"),
                "101 types");
        assertRefused(
                document("go", "a") + "\n  !cancelOn: [" + repeat(101, ",", i -> "t" + i) + "]",
                "101 types");
        assertRefused(
                document("go", "a; !uses: [" + repeat(17, ",", i -> "b.o" + i) + "]"), "17 uses");
    }

    @Test
    void aGraphWithCountlessWaysIsAccepted() {
        String ladder =
                repeat(
                        96,
                        " / ",
                        i -> "h" + (i + 2) + "; ONE; onFailure: [h" + i + ", h" + (i + 1) + "]");
        assertThat(
                        problems(
                                document(
                                        "go",
                                        "a / h0; onFailure: [a] / h1; onFailure: [a] / "
                                                + ladder
                                                + " / x; after: [a]; dependencies: [h97.o]")))
                .isEmpty();
    }
}
