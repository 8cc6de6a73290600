package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cancelling refunds, and abandoning does not. */
class CancelTest extends LocalTest {
    private static final String ORDER =
            """
            stages: [{name: charge, outputs: [{name: o}]}, {name: ship, after: [charge]},
              {name: refund, onFailure: [ship], dependencies: [charge.o], undoes: [charge]}]\
            """;

    private final List<String> calls = new CopyOnWriteArrayList<>();

    private void chargeAndRefund(String pipeline) {
        hadron.stage(pipeline, "charge").handle(_ -> output("paid"));
        hadron.stage(pipeline, "refund")
                .handle(task -> {
                    calls.add(task.stage());
                    return StageOutcome.done();
                });
    }

    private String order() {
        String id = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();
        hadron.settle();
        return id;
    }

    @ParameterizedTest
    @CsvSource({"cancel, 1", "cancelKey, 1", "abandon, 0", "abandonKey, 0"})
    void aChargedOrderIsRefundedUnlessItIsAbandoned(String how, int refunds) {
        pipeline(ORDER);
        chargeAndRefund("p");
        String id = order();

        switch (how) {
            case "cancel" -> admin.cancel("p", id);
            case "cancelKey" -> admin.cancelKey("p", "k");
            case "abandon" -> admin.abandon("p", id);
            default -> admin.abandonKey("p", "k");
        }

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(calls).hasSize(refunds);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void parkedOrdersAreRefundedUnlessTheyAreAbandoned(boolean cancels) {
        pipeline(
                """
                stages: [{name: charge, outputs: [{name: o}]}, {name: check, after: [charge]},
                  {name: ship, after: [check]},
                  {name: refund, onFailure: [ship], dependencies: [charge.o]}]\
                """);
        chargeAndRefund("p");
        work("check", _ -> StageOutcome.reject("no"));
        String id = order();
        assertThat(state(id)).isEqualTo("PARKED");

        assertThat(cancels ? admin.cancelParked("p", "") : admin.abandonParked("p", "")).isOne();

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(calls).hasSize(cancels ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChildGoesTheWayOfItsCaller(boolean cancels) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: c}, spec: {input: letters, triggers: [never], "
                        + ORDER.replace('\n', ' ')
                        + "}}");
        pipeline("triggers: [go], stages: [{name: a, call: c}]");
        chargeAndRefund("c");
        String id = order();

        if (cancels) {
            admin.cancel("p", id);
        } else {
            admin.abandon("p", id);
        }

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(admin.instances("c", InstanceFilter.ALL))
                .map(InstanceInfo::state)
                .containsExactly("CANCELLED");
        assertThat(calls).hasSize(cancels ? 1 : 0);
    }

    /** Returns an order that is shipped, and waits for its arrival. */
    private String shippedOrder(String fields, String furtherStage) {
        pipeline(
                """
                triggers: [go], %s stages: [{name: charge, outputs: [{name: o}]},
                  {name: ship, after: [charge]}, {name: arrival, after: [ship], await: {types: [ok]}},
                  {name: survey, after: [arrival]},
                  {name: refund, onFailure: [ship], dependencies: [charge.o]}%s]\
                """
                        .formatted(fields, furtherStage));
        chargeAndRefund("p");
        work("ship", _ -> StageOutcome.done());
        return order();
    }

    @ParameterizedTest
    @CsvSource({"cancel, 0", "cancel, 1", "event, 1", "timeout, 1"})
    void anOperatorDecidesOnARefundThatListsNoStoppedStage(String how, int refunds) {
        String id = shippedOrder("cancelOn: [stop], timeout: 2d,", "");
        switch (how) {
            case "cancel" -> admin.cancel("p", id);
            case "event" -> hadron.publish("in", Event.ofType("stop", "{}").key("k"));
            default -> hadron.advance(Duration.ofDays(3));
        }
        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(admin.retryParked("p", "") + admin.retryParked("p", "refund")).isZero();

        if (refunds > 0) {
            admin.retry("p", id);
        } else {
            admin.abandon("p", id);
        }

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(calls).hasSize(refunds);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    arrival, survey | CANCELLED
                    survey          | PARKED
                    ship, arrival   | PARKED
                    """)
    void theWorkStandsIfTheOpenStageHasACompensationThatSaysSo(String listed, String end) {
        String id = shippedOrder("", ", {name: keep, onFailure: [" + listed + "], undoes: []}");
        work("keep", _ -> StageOutcome.done());

        admin.cancel("p", id);

        assertThat(state(id)).isEqualTo(end);
        assertThat(calls).isEmpty();
    }

    @Test
    void aCancellingEventGetsTheInvoiceOfAChargeWhoseAnswerWasLost() {
        pipeline(
                """
                triggers: [go], cancelOn: [stop], stages: [
                  {name: charge, outputs: [{name: o, stream: out}]},
                  {name: month, after: [charge], await: {timeout: 30d}}]\
                """);
        work(
                "charge",
                task ->
                        task.cancelling()
                                ? output("invoice")
                                : StageOutcome.retryLater(Duration.ofHours(1)));
        String id = order();

        hadron.publish("in", Event.ofType("stop", "{}").key("k"));

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(values("out")).containsExactly("invoice");
    }

    @Test
    void withoutACompensationAStageOfUnknownOutcomeDoesNotRunAgain() {
        pipeline("stages: [{name: ship, retry: {onUnknown: park}, outputs: [{name: o}]}]");
        work(
                "ship",
                task -> {
                    calls.add(task.stage());
                    return StageOutcome.retryLater(Duration.ofHours(1));
                });
        String id = order();

        admin.cancel("p", id);
        hadron.advance(Duration.ofHours(2));

        assertThat(state(id)).isEqualTo("CANCELLED");
        assertThat(calls).hasSize(1);
    }
}
