package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.machine.AccessLevel;
import io.hadron.core.cluster.machine.MetadataMachine;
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
    private static String document(String triggers, String stages) {
        return "kind: Pipeline\nmetadata: {name: p}\nspec:\n  input: in\n  triggers: ["
                + triggers
                + "]\n  stages:"
                + (" / " + stages)
                        .replace(" / ", "\n    - name: ")
                        .replace("; ", "\n      ")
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

    private static void assertRefused(String document, String reason) {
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
        var changes = ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE);
        var state =
                MetadataMachine.apply(
                                MetadataState.genesis(),
                                1,
                                new MetadataCommand.RaiseLevel(null, FeatureLevel.MIRRORS, 0))
                        .state();
        assertThat(AccessLevel.isTooNew(state, MetadataCommand.ApplyChangeSet.of(changes, 0)))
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
