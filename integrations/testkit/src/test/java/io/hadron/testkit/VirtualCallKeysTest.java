package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The idempotency keys of the children of one call, and the work that they have undone. */
class VirtualCallKeysTest extends LocalTest {
    private static final String SHOP =
            "{name: book}, {name: charge, after: [book], retry: {maxAttempts: 1, onUnknown: fail}, outputs: [{name: o}]}, {name: ship, after: [charge]}, ";
    private static final String REFUND =
            "{name: undo, onFailure: [ship], dependencies: [charge.o], undoes: [charge]}";

    private final List<StageTask> tasks = new CopyOnWriteArrayList<>();

    private void apply(String name, String fields) {
        hadron.patience(Duration.ofDays(1));
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: %s}, spec: {input: out, triggers: [never], %s}}"
                        .formatted(name, fields));
    }

    /** The handler gives its outcomes in order, and repeats the last one. */
    private void answer(String pipeline, String stage, StageOutcome... outcomes) {
        hadron.stage(pipeline, stage)
                .onError((_, _) -> {})
                .handle(task -> {
                    int calls = keys(stage).size();
                    tasks.add(task);
                    return outcomes[Math.min(calls, outcomes.length - 1)];
                });
    }

    private List<String> keys(String stage) {
        return tasks.stream()
                .filter(task -> task.stage().equals(stage))
                .map(StageTask::idempotencyKey)
                .toList();
    }

    private long distinctKeys(String stage) {
        return keys(stage).stream().distinct().count();
    }

    private String call(String callee) {
        pipeline("triggers: [go], stages: [{name: a, call: " + callee + "}]");
        return start();
    }

    private String start() {
        return "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();
    }

    private void shopThatShipsTheThirdTime(String compensation) {
        apply("c", "stages: [" + SHOP + compensation + "]");
        answer("c", "book", StageOutcome.done());
        answer("c", "charge", output("paid"));
        answer(
                "c",
                "ship",
                StageOutcome.reject("no"),
                StageOutcome.reject("no"),
                StageOutcome.done());
        answer("c", "undo", StageOutcome.done());
    }

    private void retryTwice(String id) {
        for (int i = 0; i < 2; i++) {
            assertThat(state(id)).isEqualTo("PARKED");
            admin.retry("p", id);
        }
        assertThat(state(id)).isEqualTo("DONE");
        assertThat(keys("charge")).hasSize(3);
        assertThat(distinctKeys("book")).isOne();
        assertThat(distinctKeys("ship")).isOne();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    undoes: []                                   | 1 | 1
                    dependencies: [charge.o], undoes: []         | 1 | 1
                    dependencies: [charge.o], undoes: [charge]   | 3 | 2
                    undoes: [charge]                             | 3 | 2
                    """)
    void onlyUndoneWorkGetsNewKeys(String fields, int charges, int undoings) {
        shopThatShipsTheThirdTime("{name: undo, onFailure: [ship], " + fields + "}");

        retryTwice(call("c"));

        assertThat(distinctKeys("charge")).isEqualTo(charges);
        assertThat(distinctKeys("undo")).isEqualTo(undoings);
    }

    @Test
    void aGrandchildsRefundRenewsOnlyItsCharge() {
        shopThatShipsTheThirdTime(REFUND);
        apply("m", "deadLetter: letters, stages: [{name: fee}, {name: b, call: c, after: [fee]}]");
        answer("m", "fee", StageOutcome.done());
        String id = call("m");
        hadron.settle();
        assertThat(admin.instance("p", id).stages().getFirst().detail())
                .endsWith("only for b>charge, b>undo");

        retryTwice(id);

        assertThat(distinctKeys("charge")).isEqualTo(3);
        assertThat(distinctKeys("fee")).isOne();
    }

    @Test
    void aFinishedRoundRepeatsTheKeyOfItsLastCharge() {
        shopThatShipsTheThirdTime(REFUND);
        apply(
                "m",
                "stages: [{name: b, call: c}, {name: next, after: [b], outputs: [{name: o, optional: true}], repeat: {with: o, from: b, max: 9}}]");
        answer("m", "next", output("more"), StageOutcome.reject("no"), StageOutcome.done());
        String id = call("m");
        hadron.settle();
        String middle = admin.overview("p", id).calls().get("a").children().getFirst().id();
        for (int i = 0; i < 2; i++) {
            admin.retry("m", middle);
            hadron.settle();
        }
        admin.abandon("m", middle);
        assertThat(state(id)).isEqualTo("PARKED");

        admin.retry("p", id);

        assertThat(state(id)).isEqualTo("DONE");
        assertThat(keys("charge")).hasSize(5);
        assertThat(keys("charge").getLast()).isEqualTo(keys("charge").get(2));
    }

    @Test
    void aCallIsNotRepeatedAfterARefundOfUnknownOutcome() {
        apply(
                "c",
                "stages: ["
                        + SHOP
                        + REFUND.replace("undo,", "undo, retry: {maxAttempts: 1},")
                        + "]");
        answer("c", "book", StageOutcome.done());
        answer("c", "charge", output("paid"));
        answer("c", "ship", StageOutcome.reject("no"));
        answer("c", "undo", StageOutcome.retryLater("no answer"));
        String id = call("c");
        hadron.settle();
        admin.abandonKey("c", "k");
        assertThat(state(id)).isEqualTo("PARKED");

        assertThatThrownBy(() -> admin.retry("p", id))
                .hasMessageContaining("may have undone a part");

        assertThat(keys("charge")).hasSize(1);
    }

    @Test
    void aRedriveParksACallThatHasNoSafeKeys() {
        apply(
                "c",
                "stages: ["
                        + SHOP
                        + "{name: undo, onFailure: [charge], uses: [charge.o], undoes: [charge]}]");
        answer("c", "book", StageOutcome.done());
        answer("c", "charge", StageOutcome.retryLater("no answer"));
        answer("c", "undo", StageOutcome.done());
        pipeline("triggers: [go], deadLetter: letters, stages: [{name: a, call: c}]");
        String id = start();
        assertThat(state(id)).isEqualTo("DEAD_LETTERED");

        admin.redrive("p", id);

        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(keys("charge")).hasSize(1);
    }

    @Test
    void aCallIsNotRepeatedAfterARerunOfItsChild() {
        shopThatShipsTheThirdTime("{name: undo, onFailure: [ship], undoes: []}");
        String id = call("c");
        hadron.settle();
        admin.rerun(
                "c", admin.overview("p", id).calls().get("a").children().getFirst().id(), "book");
        hadron.settle();

        assertThatThrownBy(() -> admin.retry("p", id)).hasMessageContaining("Rerun the child");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    undoes: []       | ''       | CANCELLED | paid
                    undoes: [charge] | ''       | CANCELLED | none
                    undoes: []       | , ship.l | PARKED    | ''
                    """)
    void aCancelledChildReturnsTheResultsThatItHasNotUndone(
            String undoes, String further, String end, String refunded) {
        apply(
                "c",
                "returns: [charge.o%s], stages: [{name: charge, outputs: [{name: o}]}, {name: w, after: [charge], await: {timeout: 9d}}, {name: ship, after: [w], outputs: [{name: l}]}, {name: mail, onFailure: [w], %s}]"
                        .formatted(further, undoes));
        pipeline(
                "triggers: [go], stages: [{name: a, call: c}, {name: b, dependencies: [a.o%s]}, {name: undo, onFailure: [a, b], uses: [a.o]}]"
                        .formatted(further.replace("ship", "a")));
        answer("c", "charge", output("paid"));
        answer("c", "mail", StageOutcome.done());
        answer("p", "undo", StageOutcome.done());
        String id = start();
        hadron.settle();

        admin.compensate("p", id);

        assertThat(state(id)).isEqualTo(end);
        assertThat(
                        tasks.stream()
                                .filter(task -> task.stage().equals("undo"))
                                .map(task ->
                                        task.optionalInput("a.o")
                                                .map(Message::valueText)
                                                .orElse("none"))
                                .collect(Collectors.joining()))
                .isEqualTo(refunded);
    }
}
