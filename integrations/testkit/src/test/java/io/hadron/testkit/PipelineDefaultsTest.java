package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.ReservedHeaders;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests a pipeline's defaults for repeats, ended instances and pauses. */
class PipelineDefaultsTest extends LocalTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Event ORDER = Event.ofType("made", "{}").key("k").source("/shop").id("1");

    private void pipelineOn(String name, String input) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: %s}, spec: {input: %s, stages: [{name: a}]}}"
                        .formatted(name, input));
        hadron.stage(name, "a").handle(_ -> StageOutcome.done());
    }

    private long started(String pipeline) {
        hadron.settle();
        return admin.describe(pipeline).instances().started();
    }

    private boolean starts(String stream, Event event) {
        long before = started("p");
        hadron.publish(stream, event);
        return started("p") > before;
    }

    @Test
    void aRepeatIsDroppedForADayInEitherModeOfCloudEvents() {
        pipelineOn("p", "in");
        Event structured =
                Event.record(
                                "k",
                                "{\"specversion\":\"1.0\",\"type\":\"made\",\"source\":\"/shop\",\"id\":\"1\"}")
                        .header("content-type", "application/cloudevents+json");
        assertThat(starts("in", ORDER)).isTrue();
        hadron.advance(HOUR.multipliedBy(23));

        assertThat(starts("in", ORDER)).isFalse();
        assertThat(starts("in", structured)).isFalse();
        assertThat(starts("in", ORDER.source("/till"))).isTrue();

        hadron.advance(HOUR.multipliedBy(2));
        assertThat(starts("in", ORDER)).isTrue();
    }

    @Test
    void aDedupeOfZeroLetsARepeatStart() {
        pipeline("dedupe: 0s, stages: [{name: a}]");

        assertThat(List.of(starts("in", ORDER), starts("in", ORDER))).containsOnly(true);
    }

    @Test
    void theRepeatsOfAnEventWithoutAKeyMeetInOnePartition() {
        pipelineOn("p", "out");
        for (int i = 0; i < 6; i++) {
            hadron.publish("out", Event.ofType("made", "{}").id("1"));
        }

        assertThat(started("p")).isOne();
    }

    @Test
    void theInputGrowsOnlyWithConsentWhileIdsAreRemembered() {
        pipelineOn("p", "in");
        String grown = "{kind: Stream, metadata: {name: in}, spec: {partitions: %d}}";
        publish("k", "without an id");
        hadron.settle();
        hadron.applyYaml(grown.formatted(2));
        assertThat(starts("in", ORDER)).isTrue();
        ChangeSet more = ChangeSet.of("test", grown.formatted(3));

        assertThat(hadron.admin().plan(more).changes().get(0).losesData()).isTrue();
        assertFails(ErrorCode.DATA_LOSS_NOT_ALLOWED, () -> hadron.admin().apply(more));
        assertThat(starts("in", ORDER)).isFalse();

        ChangeSet allowed = more.withAllowDataLoss(List.of("Stream/default/in"));
        assertThat(hadron.admin().apply(allowed).applied()).isTrue();
    }

    @Test
    void onlyThePipelineOfALetterTakesItsRedriveForANewTrigger() {
        pipelineOn("p", "in");
        pipelineOn("other", "in");
        Event redriven =
                ORDER.header(ReservedHeaders.INSTANCE, "default/p/0/0")
                        .header(ReservedHeaders.REDRIVEN_FROM, "default/letters/0/0");

        assertThat(List.of(starts("in", ORDER), starts("in", redriven), starts("in", redriven)))
                .containsExactly(true, true, false);
        assertThat(started("other")).isOne();
    }

    @Test
    void theLettersOfTwoFailuresOfOneEventAreNoRepeats() {
        pipelineOn("p", "letters");
        for (String group : List.of("billing", "mailing")) {
            hadron.applyYaml(
                    "{kind: Group, metadata: {name: %s}, spec: {stream: in, deadLetter: letters}}"
                            .formatted(group));
            hadron.subscription("in").group(group).handle(_ -> Outcome.reject("no"));
        }

        hadron.publish("in", ORDER);
        hadron.advance(Duration.ofSeconds(1));

        assertThat(hadron.outputs("letters")).map(Message::id).containsExactly("1", "1");
        assertThat(started("p")).isEqualTo(2);
    }

    @Test
    void theOutputsOfAListAndOfARerunAreNoRepeats() {
        pipelineOn("next", "out");
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out, many: true}]}]");
        Event item = Event.ofType("item", "{}").key("k");
        work("a", _ -> StageOutcome.done().outputs("o", List.of(item, item)));
        String id = publish("k", "v");
        assertThat(started("next")).isEqualTo(2);

        admin.rerun("p", id, "a");
        assertThat(started("next")).isEqualTo(4);
    }

    @Test
    void anEndedInstanceGoesAfterTheRetentionOfItsInput() {
        hadron.applyYaml("{kind: Stream, metadata: {name: brief}, spec: {retention: {time: 2h}}}");
        pipelineOn("p", "brief");
        hadron.publish("brief", Event.record("k", "private"));
        hadron.advance(HOUR);
        assertThat(admin.instances("p", InstanceFilter.ALL)).hasSize(1);

        hadron.advance(HOUR.multipliedBy(2));
        assertThat(admin.instances("p", InstanceFilter.ALL)).isEmpty();
    }

    @Test
    void aCompensatedChildGoesToo() {
        hadron.applyYaml(
                """
                {kind: Stream, metadata: {name: brief}, spec: {retention: {time: 2h}}}
                ---
                {kind: Pipeline, metadata: {name: p}, spec: {input: in, stages: [{name: pay, call: c}]}}
                ---
                kind: Pipeline
                metadata: {name: c}
                spec:
                  input: brief
                  triggers: [never]
                  stages:
                    - {name: charge, outputs: [{name: o}]}
                    - {name: ship, after: [charge]}
                    - {name: refund, onFailure: [ship], dependencies: [charge.o], undoes: [charge]}
                """);
        List<String> charges = new CopyOnWriteArrayList<>();
        hadron.stage("c", "charge")
                .handle(task -> {
                    charges.add(task.idempotencyKey());
                    return output("paid");
                });
        hadron.stage("c", "ship").handle(_ -> StageOutcome.reject("closed"));
        hadron.stage("c", "refund").handle(_ -> StageOutcome.done());
        String id = publish("k", "private");
        hadron.advance(HOUR);
        assertThat(admin.instances("c", InstanceFilter.ALL)).hasSize(1);

        hadron.advance(HOUR.multipliedBy(2));
        assertThat(admin.instances("c", InstanceFilter.ALL)).isEmpty();

        admin.retry("p", id);
        hadron.advance(HOUR);
        assertThat(charges).as("the caller knows of the refund").hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void neitherAMissingWorkerNorAPauseUsesUpTheTimeForLater() {
        pipeline("stages: [{name: a, retry: {maxAttempts: 1, within: 1h}}]");
        String id = publish("k", "v");
        hadron.advance(HOUR.multipliedBy(2));
        work("a", _ -> StageOutcome.later(Duration.ofMinutes(1)));
        hadron.advance(Duration.ofMinutes(30));
        admin.pause("p");
        hadron.advance(HOUR.multipliedBy(2));
        admin.resume("p");

        hadron.advance(Duration.ofMinutes(25));
        assertThat(state(id)).isEqualTo("DELAYED");
        hadron.advance(Duration.ofMinutes(10));
        assertThat(state(id)).isEqualTo("PARKED");
    }

    @Test
    void theLettersOfAGroupAreOnlyItsOwnOnASharedStream() {
        pipeline("deadLetter: letters, stages: [{name: a}]");
        work("a", _ -> StageOutcome.reject("no"));
        for (String group : List.of("billing", "mailing")) {
            hadron.applyYaml(
                    "{kind: Group, metadata: {name: %s}, spec: {stream: in, deadLetter: letters}}"
                            .formatted(group));
            hadron.subscription("in").group(group).handle(_ -> Outcome.reject(group));
        }
        publish("k", "v");
        hadron.advance(HOUR);

        assertThat(values("letters")).hasSize(3);
        assertThat(hadron.deadLetters("billing"))
                .map(letter -> letter.header("hadron-dl-reason"))
                .containsExactly("billing");
    }

    @Test
    void aPauseOfAGroupDoesNotUseUpThatTimeEither() {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: g}, spec: {stream: in, maxDeliveries: 1, laterWithin: 1h, deadLetter: letters}}");
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        hadron.subscription("in")
                .group("g")
                .handle(message -> {
                    attempts.add(message.attempt());
                    return Outcome.later(Duration.ofMinutes(1));
                });
        publish("k", "v");
        hadron.advance(Duration.ofMinutes(30));
        hadron.admin().pause("g");
        hadron.advance(HOUR.multipliedBy(2));
        hadron.admin().resume("g");

        hadron.advance(Duration.ofMinutes(25));
        assertThat(attempts).hasSizeGreaterThan(40);
        assertThat(values("letters")).isEmpty();
        hadron.advance(Duration.ofMinutes(10));
        assertThat(values("letters")).containsExactly("v");
    }

    @Test
    void outputsWithTheIdOfTheirEventAreNoRepeats() {
        pipelineOn("next", "out");
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out, many: true}]}]");
        work("a", _ -> StageOutcome.done().outputs("o", List.of(ORDER, ORDER, ORDER)));
        String id = "0/" + hadron.publish("in", ORDER).offset();
        assertThat(started("next")).isEqualTo(3);

        admin.rerun("p", id, "a");
        assertThat(started("next")).isEqualTo(6);
    }

    @Test
    void anEventOfAnotherTypeIsNoRepeat() {
        pipelineOn("p", "in");
        Event other = Event.ofType("paid", "{}").key("k").source("/shop").id("1");

        assertThat(List.of(starts("in", ORDER), starts("in", other), starts("in", other)))
                .containsExactly(true, true, false);
    }
}
