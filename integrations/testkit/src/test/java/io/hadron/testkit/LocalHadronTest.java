package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Outcome;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.Transaction;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.proto.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LocalHadronTest extends LocalTest {
    @Test
    void aRetryAfterADayComesAfterADay() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        work(
                "a",
                task ->
                        task.attempt() == 1
                                ? StageOutcome.retryLater(Duration.ofHours(24))
                                : output("attempt " + task.attempt()));
        publish("k", "v");
        hadron.advance(Duration.ofHours(24).minusSeconds(1));
        assertThat(values("out")).isEmpty();
        hadron.advance(Duration.ofSeconds(1));
        assertThat(values("out")).containsExactly("attempt 2");
    }

    @Test
    void oneAdvancePassesAllBackOffsOfAGroup() {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: g}, spec: {stream: in, maxDeliveries: 4, backoff: {from: 1h, to: 1d}, deadLetter: letters}}");
        Instant begin = hadron.now();
        List<Long> hours = new CopyOnWriteArrayList<>();
        hadron.subscription("in")
                .group("g")
                .handle(_ -> {
                    hours.add(Duration.between(begin, hadron.now()).toHours());
                    return Outcome.retryLater();
                });
        publish("k", "v");
        hadron.advance(Duration.ofDays(1));
        assertThat(hours).containsExactly(0L, 1L, 3L, 7L);
        assertThat(values("letters")).containsExactly("v");
    }

    @Test
    void aDelayCountsFromTheVirtualTime() {
        pipeline("stages: [{name: a}]");
        work("a", _ -> StageOutcome.done());
        hadron.advance(Duration.ofDays(30));
        String id =
                "0/"
                        + hadron.publish(
                                        "in",
                                        Event.record("k", "v").deliverAfter(Duration.ofHours(1)))
                                .offset();
        hadron.advance(Duration.ofMinutes(50));
        assertThat(state(id)).isEqualTo("DELAYED");
        hadron.advance(Duration.ofMinutes(10));
        assertThat(state(id)).isEqualTo("DONE");
    }

    @Test
    void aForgottenTransactionExpires() {
        Transaction forgotten = hadron.begin(Duration.ofMinutes(10));
        forgotten.publish("out", Event.record("k", "lost")).offset();
        hadron.inTransaction(tx -> tx.publish("out", Event.record("k", "kept")));
        assertThat(values("out")).containsExactly("kept");
        hadron.advance(Duration.ofMinutes(11));
        assertFails(ErrorCode.ROLLED_BACK, forgotten::commit);
        assertThat(values("out")).containsExactly("kept");
    }

    @Test
    void theExampleIsAppliedFromItsFile() {
        hadron.apply("../../examples/orders/fulfil.yaml");
        assertThat(admin.list("shop"))
                .singleElement()
                .satisfies(info ->
                        assertThat(info.stages())
                                .extracting(PipelineInfo.Stage::name)
                                .containsExactly(
                                        "fraud", "approval", "charge", "pick", "ship", "refund"));
    }

    @Test
    void aHandlerIsTestedWithoutABroker() throws Exception {
        StageHandler ship =
                task ->
                        output(
                                task.root().type()
                                        + " "
                                        + task.input("charge.paid").as(Integer::parseInt)
                                        + " "
                                        + task.attempt());
        StageOutcome outcome =
                ship.handle(
                        StageTask.of(Event.ofType("order.created", "{}"))
                                .input("charge.paid", Event.record(null, "17"))
                                .attempt(3));
        assertThat(((StageOutcome.Done) outcome).outputs().get("o").value())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("order.created 17 3");
    }
}
