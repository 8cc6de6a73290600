package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Outcome;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiting is no failure, in stages and in groups. */
class LaterTest extends LocalTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final List<StageTask> tasks = new CopyOnWriteArrayList<>();

    private void stage(StageHandler handler) {
        work(
                "a",
                task -> {
                    tasks.add(task);
                    return handler.handle(task);
                });
    }

    private List<InstanceInfo.Step> timeline(String id) {
        return admin.instance("p", id).timeline();
    }

    @Test
    void aPostponedTaskKeepsItsAttemptAndItsKey() {
        pipeline("stages: [{name: a, retry: {maxAttempts: 1}}]");
        stage(_ -> tasks.size() <= 30 ? StageOutcome.later(MINUTE, "429") : StageOutcome.done());
        String id = publish("k", "v");
        hadron.advance(MINUTE.minusSeconds(1));
        assertThat(tasks).hasSize(1);
        hadron.advance(DAY);
        assertThat(state(id)).isEqualTo("DONE");
        assertThat(tasks).hasSize(31).map(StageTask::attempt).containsOnly(1);
        assertThat(tasks)
                .map(StageTask::idempotencyKey)
                .containsOnly(tasks.getFirst().idempotencyKey());
        assertThat(timeline(id))
                .map(step -> step.kind() + step.attempt())
                .containsExactly("POSTPONED1", "POSTPONED30", "DONE1");
    }

    @Test
    void laterFailsAfterItsBound() {
        pipeline("stages: [{name: a, retry: {maxAttempts: 2, within: 1h}}]");
        stage(_ -> StageOutcome.later(MINUTE, "429"));
        String id = publish("k", "v");
        hadron.advance(Duration.ofMinutes(59));
        assertThat(state(id)).isEqualTo("DELAYED");
        hadron.advance(Duration.ofMinutes(5));
        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(timeline(id))
                .filteredOn(step -> step.kind().equals("FAILED"))
                .map(InstanceInfo.Step::text)
                .containsOnly("still postponed after retry.within: 429");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSleepingInstanceHoldsItsKeyButNoPlace(boolean failed) {
        pipeline("ordering: key, maxParallel: 1, stages: [{name: a}]");
        stage(_ ->
                tasks.size() > 1
                        ? StageOutcome.done()
                        : failed ? StageOutcome.retryLater(MINUTE) : StageOutcome.later(MINUTE));
        List<String> ids =
                List.of(publish("slow", "1"), publish("slow", "2"), publish("other", "3"));
        assertThat(ids).map(this::state).containsExactly("DELAYED", "BEHIND_KEY", "DONE");
        hadron.advance(MINUTE.multipliedBy(2));
        assertThat(tasks).map(task -> task.root().valueText()).containsExactly("1", "3", "1", "2");
    }

    @Test
    void aBackOffKeepsItsPlaceAndThePipelineSaysSo() {
        pipeline("maxParallel: 1, stages: [{name: a, retry: {backoff: {from: 1m, to: 1m}}}]");
        stage(_ -> {
            throw new IllegalStateException("down");
        });
        publish("k", "1");
        publish("l", "2");
        assertThat(tasks).hasSize(1);
        assertThat(admin.describe("p").problems())
                .singleElement()
                .asString()
                .contains("held by tasks in back-off");
    }

    @Test
    void aCancellationStopsATaskThatHasOnlyWaited() {
        pipeline(
                "stages: [{name: a, retry: {onUnknown: park}, outputs: [{name: o}]}, {name: b, after: [a]}, {name: undo, onFailure: [b], dependencies: [a.o]}]");
        stage(task ->
                task.root().valueText().equals("doubtful") && task.attempt() == 1
                        ? StageOutcome.retryLater(MINUTE)
                        : StageOutcome.later(DAY));
        String harmless = publish("k", "harmless");
        String doubtful = publish("l", "doubtful");
        hadron.advance(MINUTE.multipliedBy(2));
        admin.compensate("p", harmless);
        admin.compensate("p", doubtful);
        assertThat(state(harmless)).isEqualTo("CANCELLED");
        assertThat(state(doubtful)).as("later does not remove the doubt").isNotEqualTo("CANCELLED");
    }

    @Test
    void aPostponedMessageUsesNoAttemptWithinItsBound() {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: g}, spec: {stream: in, maxDeliveries: 1, laterWithin: 1h, deadLetter: letters}}");
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        hadron.subscription("in")
                .group("g")
                .handle(message -> {
                    attempts.add(message.attempt());
                    return Outcome.later(MINUTE);
                });
        publish("k", "v");
        hadron.advance(Duration.ofMinutes(59));
        assertThat(attempts).hasSizeGreaterThan(50).containsOnly(1);
        assertThat(values("letters")).isEmpty();
        hadron.advance(Duration.ofMinutes(3));
        assertThat(hadron.outputs("letters"))
                .map(letter -> letter.header("hadron-dl-reason"))
                .containsExactly("still postponed after laterWithin");
    }

    @Test
    void theBoundOfAMessageOutlastsItsFailures() {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: g}, spec: {stream: in, ordering: key, onFailure: skip, maxDeliveries: 3, laterWithin: 1h, deadLetter: letters}}");
        hadron.subscription("in").group("g").handle(_ -> Outcome.later(MINUTE));
        publish("k", "v");
        hadron.advance(Duration.ofMinutes(66));
        assertThat(values("letters")).containsExactly("v");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void aMessageIsNotPostponedBeyondARetentionThatDeletesIt(int hours) {
        hadron.applyYaml(
                """
                {kind: Stream, metadata: {name: brief}, spec: {retention: {time: 1d, unfinished: delete}}}
                ---
                {kind: Group, metadata: {name: g}, spec: {stream: brief, deadLetter: letters}}
                """);
        hadron.subscription("brief").group("g").handle(_ -> Outcome.later(Duration.ofHours(hours)));
        hadron.publish("brief", Event.record("k", "v"));
        hadron.advance(Duration.ofHours(13));
        assertThat(hadron.outputs("letters"))
                .map(letter -> letter.header("hadron-dl-reason"))
                .singleElement()
                .asString()
                .contains("retention.time");
    }

    @Test
    void aMessageIsPostponedBeyondARetentionThatKeepsIt() {
        hadron.applyYaml(
                """
                {kind: Stream, metadata: {name: brief}, spec: {retention: {time: 1h}}}
                ---
                {kind: Group, metadata: {name: g}, spec: {stream: brief, deadLetter: letters}}
                """);
        List<String> got = new CopyOnWriteArrayList<>();
        hadron.subscription("brief")
                .group("g")
                .handle(message -> {
                    got.add(message.valueText());
                    return got.size() == 1 ? Outcome.later(Duration.ofHours(4)) : Outcome.ack();
                });
        hadron.publish("brief", Event.record("k", "v"));
        hadron.advance(Duration.ofHours(2));
        assertThat(got).containsExactly("v");
        hadron.advance(Duration.ofHours(4));
        assertThat(got).containsExactly("v", "v");
        assertThat(values("letters")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOverduePostponementAddsNoDoubt(boolean failsOnce) {
        pipeline(
                "stages: [{name: a, retry: {maxAttempts: 5, within: 1h, onUnknown: fail}}, {name: undo, onFailure: [a]}]");
        stage(task ->
                failsOnce && task.attempt() == 2
                        ? StageOutcome.retryLater(MINUTE)
                        : StageOutcome.later(MINUTE));
        List<Boolean> uncertain = new CopyOnWriteArrayList<>();
        work(
                "undo",
                task -> {
                    uncertain.add(task.causeUncertain());
                    return StageOutcome.done();
                });
        publish("k", "v");
        hadron.advance(Duration.ofHours(2));
        assertThat(uncertain).containsExactly(failsOnce);
    }
}
