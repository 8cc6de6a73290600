package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.ChangeSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The outputs of stages follow the publisher's rules of time. */
class OutputTimesTest extends LocalTest {
    private static final Event EVENT = Event.record(null, "v");

    private final List<String> told = new CopyOnWriteArrayList<>();

    private void keep(String time) {
        hadron.applyYaml(
                "{kind: Stream, metadata: {name: short}, spec: {retention: {time: " + time + "}}}");
    }

    /** Returns the state of an instance whose stage has this output. */
    private String stateWith(Supplier<Event> output) {
        keep("1h");
        pipeline(
                "stages: [{name: a, outputs: [{name: o, stream: short}], retry: {maxAttempts: 1}}]");
        try (HadronClient client =
                HadronClient.builder(hadron.url()).onNotice(told::add).connect()) {
            client.stage("p", "a")
                    .onError((_, error) -> told.add(error.getMessage()))
                    .handle(_ -> StageOutcome.done().output("o", output.get()));
            return state(publish("k", "v"));
        }
    }

    @Test
    void secondsAreCorrected() {
        long seconds = hadron.now().getEpochSecond();
        assertThat(stateWith(() -> EVENT.timestamp(seconds))).isEqualTo("DONE");
        assertThat(hadron.outputs("short").getFirst().timestamp()).isEqualTo(seconds * 1000);
        assertThat(told).anyMatch(text -> text.contains("in seconds"));
    }

    @Test
    void anExpiredOutputGetsANotice() {
        long old = hadron.now().minus(Duration.ofDays(365)).toEpochMilli();
        assertThat(stateWith(() -> EVENT.timestamp(old))).isEqualTo("DONE");
        assertThat(told).anyMatch(text -> text.contains("default/short") && text.contains("older"));
    }

    @Test
    void mistakesFailTheAttempt() {
        long micros = hadron.now().toEpochMilli() * 1000;
        assertThat(stateWith(() -> EVENT.timestamp(micros))).isEqualTo("PARKED");
        assertThat(stateWith(() -> EVENT.deliverAfter(Duration.ofDays(1)))).isEqualTo("PARKED");
        assertThat(stateWith(() -> EVENT.header("hadron-deliver-at", "soon"))).isEqualTo("PARKED");
        assertThat(String.join("\n", told))
                .contains("in microseconds", "retention may delete it", "must be milliseconds");
        assertThat(values("short")).isEmpty();
    }

    @Test
    void aGroupKeepsAnOutputThatIsDelayedBeyondTheRetention() {
        keep("1h");
        hadron.applyYaml("{kind: Group, metadata: {name: mails}, spec: {stream: short}}");
        assertThat(stateWith(() -> EVENT.deliverAfter(Duration.ofDays(1)))).isEqualTo("DONE");
        assertThat(values("short")).containsExactly("v");
    }

    @Test
    void theNodeRefusesWhatTheWorkerCannotKnow() {
        keep("2d");
        pipeline(
                "stages: [{name: a, outputs: [{name: o, stream: short}], retry: {maxAttempts: 1}}]");
        work(
                "a",
                _ -> {
                    hadron.admin()
                            .apply(
                                    ChangeSet.of(
                                                    "shorter",
                                                    "{kind: Stream, metadata: {name: short}, spec: {retention: {time: 1h}}}")
                                            .withAllowDataLoss(List.of("Stream/default/short")));
                    return StageOutcome.done().output("o", EVENT.deliverAfter(Duration.ofDays(1)));
                });
        assertThat(state(publish("k", "v"))).isEqualTo("PARKED");
        assertThat(values("short")).isEmpty();
    }

    @Test
    void anOutputHasTheSizeLimitOfAPublisher() {
        hadron.applyYaml("{kind: Stream, metadata: {name: small}, spec: {maxRecordSize: 100B}}");
        pipeline(
                "stages: [{name: a, retry: {maxAttempts: 1}, outputs: [{name: o, stream: small}]}]");
        work("a", task -> output(task.root().valueText()));
        publish("k", "x".repeat(99)); // the inherited key counts
        assertThat(state(publish("k", "x".repeat(100)))).isEqualTo("PARKED");
        assertThat(values("small")).hasSize(1);
    }

    @Test
    void aDueTimeInSecondsIsNamed() {
        List<String> notices = new CopyOnWriteArrayList<>();
        try (HadronClient client =
                HadronClient.builder(hadron.url()).onNotice(notices::add).connect()) {
            client.publisher("in")
                    .publish(
                            Event.record(null, "v").deliverAt(Instant.ofEpochMilli(1_900_000_000)));
        }
        assertThat(notices)
                .anyMatch(text -> text.contains("due at once") && text.contains("in seconds"));
    }

    @Test
    void anOutputToACompactedStreamNeedsAKeyAndNoDelay() {
        hadron.applyYaml(
                "{kind: Stream, metadata: {name: table}, spec: {retention: {compact: true}}}");
        pipeline(
                "stages: [{name: a, retry: {maxAttempts: 1}, outputs: [{name: o, stream: table}]}]");
        work(
                "a",
                task ->
                        StageOutcome.done()
                                .output(
                                        "o",
                                        switch (task.root().valueText()) {
                                            case null -> Event.tombstone("k");
                                            case "delayed" ->
                                                    EVENT.key("k")
                                                            .deliverAfter(Duration.ofHours(1));
                                            default -> EVENT;
                                        }));
        assertThat(state("0/" + hadron.publish("in", EVENT).offset())).isEqualTo("PARKED");
        assertThat(state(publish("k", "delayed"))).isEqualTo("PARKED");
        assertThat(state(publish("k", null))).isEqualTo("DONE");
        assertThat(hadron.outputs("table")).singleElement().matches(Message::isTombstone);
    }

    @Test
    void theAddressOfARedriveIsNoDelay() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        work(
                "a",
                _ ->
                        StageOutcome.done()
                                .output(
                                        "o",
                                        Event.record(null, "v")
                                                .header(
                                                        "hadron-redriven-for",
                                                        "default/in/Group/g/00000000")));
        assertThat(state(publish("k", "v"))).isEqualTo("DONE");
    }
}
