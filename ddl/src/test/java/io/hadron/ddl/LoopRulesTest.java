package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.NamespaceName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules for loops, calls and limits within one document. The tables read as in {@link
 * WorkflowRulesTest}. The transcript {@code loops.txt} has the rules between pipelines.
 */
class LoopRulesTest {
    private static String document(String field, String stages) {
        return WorkflowRulesTest.document(
                        "go",
                        stages.replace("AGAIN", "outputs: [{name: o, optional: true}]")
                                .replace("LOOP", "repeat: {with: o, from: a, max: 9}"))
                + "\n  "
                + field;
    }

    private static DdlResult parse(String document) {
        return DdlParser.parse(
                List.of(new SourceFile("f", document.replace("!", ""))), NamespaceName.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; ONE; !LOOP | no optional single output
                    a; !LOOP | no optional single output
                    a; outputs: [{name: o, optional: true, many: true}]; !LOOP | no optional single output
                    a; AGAIN; !repeat: {with: o} | max
                    a; AGAIN; !repeat: {with: o, max: 1000001} | max
                    a; AGAIN; !repeat: [] | repeat
                    b; AGAIN; !LOOP | a, which does not exist
                    a / b; AGAIN; !LOOP | a does not come before b
                    b; AGAIN; !LOOP / a; after: [b] | a does not come before b
                    a; await: {timeout: 1s}; !LOOP | repeat
                    l; MANY / a; each: l.o; AGAIN; !LOOP | both 'each' and 'repeat'
                    x / a; onFailure: [x]; AGAIN; !LOOP | compensation within the loop
                    a / !u; onFailure: [a] / b; after: [a, u]; AGAIN; LOOP | compensation within the loop
                    a; AGAIN; LOOP / b; after: [a]; AGAIN; !LOOP | overlaps another loop
                    a / b; after: [a]; AGAIN; LOOP / !c; after: [a] | follows a part of the loop
                    a; AGAIN; LOOP / b; !dependencies: [a.o] | lies outside the loop
                    x; !uses: [a.o] / a; after: [x]; AGAIN; LOOP | x lies outside the loop
                    a; !dependencies: [b.o] / b; after: [a]; AGAIN; LOOP | a -> b -> a
                    a; !uses: [b.p] / b; after: [a]; outputs: [{name: o, optional: true}, {name: p}]; LOOP | a -> b -> a
                    a; !await: {types: [ok], queue: true} | would stay empty
                    a; !await: {timeout: 1s, queue: true} / b; after: [a]; AGAIN; LOOP | would stay empty
                    a; !call: p | default/p -> Pipeline/default/p
                    a; !call: other/c | call
                    a; call: c; !timeout: 1s | does not go with 'call'
                    a; call: c; !retry: {maxAttempts: 1} | does not go with 'call'
                    a; call: c; !limit: {rate: 1} | does not go with 'call'
                    l; ONE / a; call: c; !uses: [l.o] | does not go with 'call'
                    a; await: {timeout: 1s}; !call: c | call
                    a; call: c; !outputs: [{name: o, stream: s}] | has a stream
                    a; call: c; !with: x.o | x
                    l; ONE / a; !with: l.o | no effect without 'call'
                    l; MANY / a; call: c; !with: l.o | is a list
                    l; MANY / a; call: c; each: l.o; !with: l.o | does not go with 'each'
                    w; BRANCH / a; call: c; !with: w.timeout | no record
                    a / b; after: [a]; !undoes: [a] | is no compensation
                    a / b / u; onFailure: [a]; !undoes: [b] | no stage before it
                    a / u; onFailure: [a]; !undoes: [x] | no stage before it
                    a / u; onFailure: [a]; !undoes: [a, a] | twice
                    a; !limit: {} | is empty
                    a; !limit: {rate: 0} | rate
                    a; !limit: {inFlight: 1, per: 1m} | no effect without 'rate'
                    a; !limit: {rate: 1, per: 2d} | 1s to 1d
                    a; await: {timeout: 1s}; !limit: {rate: 1} | limit
                    """)
    void refusesAStage(String stages, String reason) {
        WorkflowRulesTest.assertRefused(document("", stages), reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    returns: [a.x] | a.x, which does not exist
                    returns: [a.o, b.o] | two results have the name o
                    returns: [w.timeout] | no record
                    events: {states: [done]} | stream
                    events: {stream: s, states: []} | is empty
                    events: {stream: s, states: [running]} | running
                    timeout: 0s | timeout
                    historyTime: 11y | historyTime
                    tenants: {header: " "} | name of a header
                    tenants: {maxParallel: 0} | maxParallel
                    """)
    void refusesAFieldOfThePipeline(String field, String reason) {
        WorkflowRulesTest.assertRefused(
                document("!" + field, "a; ONE / b; ONE / w; BRANCH"), reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    cancelOn: [stop] | a; !outputs: [{name: o, stream: in}] | a cancellation does not reach it
                    unique: key | a; !outputs: [{name: o, stream: in}] | drops the trigger
                    unique: key | a; outputs: [{name: o, stream: in}] / w; after: [a]; await: {types: [due]} | ''
                    '' | a; outputs: [{name: o, stream: in}] | ''
                    '' | a; ONE / b; after: [a]; AGAIN; LOOP / u; !onFailure: [a, b]; dependencies: [a.o] | u does not undo a of the finished rounds
                    '' | a; ONE / b; after: [a]; AGAIN; LOOP / c; after: [b] / u; onFailure: [b, c]; dependencies: [a.o]; uses: [b.o] | ''
                    '' | a; ONE / b; after: [a]; AGAIN; LOOP / u; onFailure: [b]; dependencies: [a.o] | ''
                    """)
    void warnsOfLoopsThatLoseWork(String field, String stages, String message) {
        String document = document(field, stages);
        DdlResult result = parse(document);
        List<String> warnings =
                result.warnings().stream()
                        .filter(it -> it.advice().matches(".*('repeat'|carry what).*"))
                        .map(it -> it.place().line() + " " + it.message())
                        .toList();

        assertThat(result.lint()).isEmpty();
        if (message.isEmpty()) {
            assertThat(warnings).isEmpty();
        } else {
            long line = document.substring(0, document.indexOf('!')).lines().count();
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith(line + " ")
                    .contains(message);
        }
    }

    @Test
    void refusesToUndoOnlyTheLastRoundAfterALaterFailure() {
        String stages =
                "a; ONE / b; after: [a]; AGAIN; LOOP / c; after: [b] / u; onFailure: [a, b, c]; dependencies: [a.o]";

        assertThat(parse(document("", stages)).lint())
                .singleElement()
                .asString()
                .contains("if c is given up, u does not undo a of the finished rounds", "'uses'");
        assertThat(parse(document("", stages + "; uses: [b.o]")).lint()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    dependencies: [a.o]; undoes: [] | ''
                    undoes: [a] | ''
                    dependencies: [a.o] | u
                    after: [b] | u
                    undoes: []; ONE / v; dependencies: [u.o] | v
                    """)
    void refusesAChildWhoseUndoingIsAGuess(String fields, String stage) {
        String child = document("", "a; ONE / b; after: [a] / u; onFailure: [b]; " + fields);
        String caller =
                "\n---\n{kind: Pipeline, metadata: {name: q}, spec: {input: other, stages: [{name: x, call: p}]}}";

        assertThat(parse(child).lint()).isEmpty();
        if (stage.isEmpty()) {
            assertThat(parse(child + caller).lint()).isEmpty();
        } else {
            long line = child.substring(0, child.indexOf("name: " + stage)).lines().count();
            assertThat(parse(child + caller).lint())
                    .singleElement()
                    .asString()
                    .startsWith("f:" + line + ": ")
                    .contains(
                            "the compensation " + stage + " of p lacks 'undoes'",
                            "'undoes: []' means that it undoes nothing");
        }
    }

    @Test
    void aRenderedDocumentKeepsItsChoices() {
        String caller =
                "\n---\n{kind: Pipeline, metadata: {name: q}, spec: {input: other, stages: [{name: x, call: p}]}}";
        DesiredObject given =
                parse(document("", "a; retry: {onUnknown: fail} / u; onFailure: [a]; undoes: []"))
                        .documents()
                        .getLast();

        DdlResult again =
                parse(DdlRenderer.yaml(given.name(), given.labels(), given.spec()) + caller);

        assertThat(again.lint()).isEmpty();
        assertThat(again.documents()).map(DesiredObject::spec).contains(given.spec());
        assertThat(again.warnings()).isEmpty();
    }
}
