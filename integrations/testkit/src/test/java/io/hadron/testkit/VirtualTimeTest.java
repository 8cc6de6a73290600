package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Events follow the broker's clock, which is a week ahead here. */
class VirtualTimeTest extends LocalTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final List<String> got = new CopyOnWriteArrayList<>();

    @BeforeEach
    void letAWeekPass() {
        hadron.advance(Duration.ofDays(7));
        hadron.applyYaml("{kind: Stream, metadata: {name: due}, spec: {retention: {time: 2d}}}");
    }

    private void consume() {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: q}, spec: {input: due, stages: [{name: a}]}}");
        hadron.stage("q", "a")
                .handle(task -> {
                    got.add(task.root().valueText());
                    return StageOutcome.done();
                });
    }

    private static Event event(String value) {
        return Event.record(null, value);
    }

    @Test
    void eachKindOfDelayEndsAfterADay() {
        consume();
        pipeline("stages: [{name: a, outputs: [{name: o, stream: due}]}]");
        work("a", _ -> StageOutcome.done().output("o", event("output").deliverAfter(DAY)));
        publish("k", "v");
        hadron.publish("due", event("after").deliverAfter(DAY));
        hadron.publish(
                "due",
                event("at")
                        .deliverAfter(Duration.ZERO)
                        .deliverAt(hadron.clock().instant().plus(DAY)));
        hadron.inTransaction(tx -> tx.publish("due", event("transaction").deliverAfter(DAY)));
        try (HadronClient other = HadronClient.connect(hadron.url())) {
            other.publisher("due").publish(event("other client").deliverAfter(DAY));
        }
        hadron.advance(DAY.minusMinutes(1));
        assertThat(got).isEmpty();
        hadron.advance(Duration.ofMinutes(2));
        assertThat(got).containsOnly("output", "after", "at", "transaction", "other client");
        assertThat(hadron.outputs("due"))
                .extracting(Message::time)
                .allMatch(time -> Duration.between(time, hadron.now()).toHours() == 24);
    }

    @Test
    void aTimeThatTheBrokerHasPassedIsDueWithANotice() {
        consume();
        List<String> told = new CopyOnWriteArrayList<>();
        try (HadronClient other =
                HadronClient.builder(hadron.url()).onNotice(told::add).connect()) {
            other.publisher("due").publish(event("late").deliverAt(Instant.now().plus(DAY)));
        }
        hadron.settle();
        assertThat(got).containsExactly("late");
        assertThat(told).anyMatch(text -> text.contains("virtual time"));
    }

    @Test
    void aNewPipelineCanBeginAtTheEnd() {
        hadron.publish("due", event("earlier"));
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: due, start: latest, stages: [{name: a}]}}");
        work(
                "a",
                task -> {
                    got.add(task.root().valueText());
                    return StageOutcome.done();
                });
        hadron.publish("due", event("later"));
        assertThat(got).containsExactly("later");
    }
}
