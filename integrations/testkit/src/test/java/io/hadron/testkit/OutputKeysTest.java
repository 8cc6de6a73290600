package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.core.model.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An output without a key gets that of its instance. */
class OutputKeysTest extends LocalTest {
    private static final String TABLE =
            "{kind: Stream, metadata: {name: table}, spec: {retention: {compact: true}}}";
    private static final List<Event> TWO = List.of(text("1"), text("2"));

    private static Event text(String value) {
        return Event.record(null, value);
    }

    private static Event structured(String fields) {
        return text("{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/s\"," + fields + "}")
                .header("content-type", "application/cloudevents+json");
    }

    private List<String> keys(String stream) {
        return hadron.outputs(stream).stream().map(each -> String.valueOf(each.keyText())).toList();
    }

    @Test
    void theStreamAndTheNextStageGetTheKeyUnlessTheHandlerChoosesOne() {
        pipeline(
                "stages: [{name: a, outputs: [{name: o, stream: out}, {name: own, stream: letters}]}, {name: b, dependencies: [a.o]}]");
        List<String> seen = new CopyOnWriteArrayList<>();
        work("a", _ -> output("v").output("own", Event.record("mine", "v")));
        work(
                "b",
                task -> {
                    seen.add(task.input("a.o").keyText());
                    return StageOutcome.done();
                });

        assertThat(state(publish("order-1", "v"))).isEqualTo("DONE");

        assertThat(keys("out")).containsExactly("order-1");
        assertThat(keys("letters")).containsExactly("mine");
        assertThat(seen).containsExactly("order-1");
    }

    /** The key is too long to be inherited, so a look-up would park the stage. */
    @Test
    void aPipelineThatPublishesNothingLooksUpNoKey() {
        pipeline("stages: [{name: a, outputs: [{name: o}]}]");
        work("a", _ -> output("v"));

        assertThat(state(publish("k".repeat((256 << 10) + 1), "v"))).isEqualTo("DONE");
    }

    @Test
    void anOutputEndsTheWaitOfItsOrder() {
        pipeline(
                "triggers: [go], stages: [{name: a, outputs: [{name: o, stream: in}]}, {name: w, after: [a], await: {types: [paid], timeout: 1d}}]");
        work("a", _ -> StageOutcome.done().output("o", Event.ofType("paid", "{}")));

        String id = "0/" + hadron.publish("in", Event.ofType("go", "{}").key("k")).offset();

        assertThat(state(id)).isEqualTo("DONE");
    }

    @Test
    void belowLevel20AnOutputStaysWithoutAKey() {
        try (LocalHadron old = new LocalHadron(LocalNode.startAt(FeatureLevel.HANDLERS))) {
            old.applyYaml(
                    """
                    {kind: Stream, metadata: {name: in}}
                    ---
                    {kind: Stream, metadata: {name: out}}
                    ---
                    {kind: Pipeline, metadata: {name: p}, spec: {input: in, stages: [{name: a, outputs: [{name: o, stream: out}]}]}}
                    """);
            old.stage("p", "a").handle(_ -> output("v"));
            old.publish("in", Event.record("k", "v"));

            assertThat(old.outputs("out")).singleElement().matches(each -> each.key() == null);
        }
    }

    @Test
    void aLongKeyIsInheritedWholeUpToTheLimit() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        work("a", _ -> output("v"));
        String longest = "k".repeat(256 << 10);

        assertThat(state(publish(longest, "v"))).isEqualTo("DONE");
        assertThat(state(publish(longest + "k", "v"))).isEqualTo("PARKED");

        assertThat(keys("out")).containsExactly(longest);
    }

    @Test
    void thePartitionKeyOfAStructuredEventIsItsOwnKey() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        Event event = structured("\"type\":\"t\",\"partitionkey\":\"own\"");
        work("a", _ -> StageOutcome.done().output("o", event));

        publish("k", "v");

        assertThat(hadron.outputs("out"))
                .map(each -> each.unwrapped().keyText())
                .containsExactly("own");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInstanceDoesNotSwallowItsOwnSuccessor(boolean wrapped) {
        pipeline(
                "triggers: [go], unique: key, stages: [{name: a, outputs: [{name: o, stream: in, optional: true}]}, {name: b, after: [a]}]");
        Event next = wrapped ? structured("\"type\":\"go\"") : Event.ofType("go", "{}");
        work(
                "a",
                task ->
                        task.root().keyText() == null
                                ? StageOutcome.done()
                                : StageOutcome.done().output("o", next));

        hadron.publish("in", Event.ofType("go", "{}").key("k"));

        assertThat(admin.describe("p").instances().started()).isEqualTo(2);
    }

    @Test
    void aResolutionGetsTheKeyLongAfterTheEvent() {
        pipeline("stages: [{name: a, outputs: [{name: o, stream: out}]}]");
        work("a", _ -> StageOutcome.reject("look it up"));
        String id = publish("k", "v");
        hadron.advance(Duration.ofDays(1));

        admin.resolve("p", id, "a", output("found"));

        assertThat(keys("out")).containsExactly("k");
    }

    /** A large event is in no cache, so the report waits for the disk. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1_200_000})
    void theKeyOfALargeEventIsInherited(int outputBytes) {
        hadron.applyYaml(
                """
                {kind: Stream, metadata: {name: in}, spec: {maxRecordSize: 2MiB}}
                ---
                {kind: Stream, metadata: {name: letters}, spec: {maxRecordSize: 2MiB}}
                """);
        pipeline("stages: [{name: a, outputs: [{name: o, stream: letters}]}]");
        work("a", _ -> output("x".repeat(outputBytes)));

        assertThat(state(publish("k", "x".repeat(1_200_000)))).isEqualTo("DONE");

        assertThat(keys("letters")).containsExactly("k");
    }

    @Test
    void aCompactedStreamTakesOneOutputUnderTheKey() {
        hadron.applyYaml(TABLE);
        pipeline("stages: [{name: a, outputs: [{name: o, stream: table}]}]");
        work("a", _ -> output("v"));

        publish("k", "v");

        assertThat(keys("table")).containsExactly("k");
    }

    @ParameterizedTest
    @ValueSource(strings = {"many", "each"})
    void aListWithoutKeysIntoACompactedStreamIsParked(String kind) {
        hadron.applyYaml(TABLE);
        boolean many = kind.equals("many");
        pipeline(
                "stages: [{name: a, outputs: [{name: all, many: true}]}, {name: b, %s, outputs: [{name: o, stream: table, many: %s}]}]"
                        .formatted(many ? "after: [a]" : "each: a.all", many));
        List<Boolean> told = new CopyOnWriteArrayList<>();
        work("a", _ -> StageOutcome.done().outputs("all", TWO));
        work(
                "b",
                task -> {
                    told.add(task.needsOwnKeys("o"));
                    return many ? StageOutcome.done().outputs("o", TWO) : output("v");
                });

        String id = publish("k", "v");

        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(admin.instance("p", id).timeline().toString()).contains("a key of its own");
        assertThat(hadron.outputs("table")).isEmpty();
        assertThat(told).containsOnly(true);
    }

    @Test
    void aListIsNotLostInAPipelineWithUnique() {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: next}, spec: {input: letters, triggers: [item], unique: key, stages: [{name: x}]}}");
        pipeline("stages: [{name: a, outputs: [{name: o, stream: letters, many: true}]}]");
        Event item = Event.ofType("item", "{}");
        work("a", _ -> StageOutcome.done().outputs("o", List.of(item, item, text("other"))));

        publish("k", "v");

        assertThat(hadron.outputs("letters"))
                .map(Message::keyText)
                .containsExactly(null, null, "k");
        assertThat(admin.describe("next").instances().started()).isEqualTo(2);
    }

    private void uniqueOnLetters(String stages) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: next}, spec: {input: letters, unique: key, stages: [%s]}}"
                        .formatted(stages));
    }

    private long startedByNext() {
        hadron.settle();
        return admin.describe("next").instances().started();
    }

    @Test
    void theOnlyOutputToAPipelineWithUniqueHasTheKey() {
        uniqueOnLetters("{name: x}");
        pipeline("stages: [{name: a, outputs: [{name: o, stream: letters}]}]");
        work("a", _ -> output("v"));

        publish("k", "v");

        assertThat(keys("letters")).containsExactly("k");
    }

    @Test
    void twoOutputsBothStartAPipelineWithUnique() {
        uniqueOnLetters("{name: x}");
        pipeline(
                "stages: [{name: a, outputs: [{name: o, stream: letters}, {name: more, stream: letters}]}]");
        work("a", _ -> output("seller").output("more", text("courier")));

        publish("k", "v");

        assertThat(startedByNext()).isEqualTo(2);
    }

    @Test
    void aRingGoesOnWhileItsFirstInstanceIsOpen() {
        uniqueOnLetters("{name: x, outputs: [{name: o, stream: in}]}, {name: y, after: [x]}");
        pipeline("stages: [{name: a, outputs: [{name: o, stream: letters, optional: true}]}]");
        hadron.stage("next", "x").handle(_ -> output("v"));
        work("a", task -> task.root().keyText() == null ? StageOutcome.done() : output("v"));

        hadron.publish("letters", Event.record("k", "v"));

        assertThat(startedByNext()).isEqualTo(2);
    }

    @Test
    void twoCallsBothStartAChildWithUnique() {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: next}, spec: {input: letters, triggers: [never], unique: key, stages: [{name: x}]}}");
        pipeline(
                "triggers: [go], stages: [{name: a, outputs: [{name: o}, {name: more}]}, {name: b, call: next, with: a.o}, {name: c, call: next, with: a.more}]");
        work("a", _ -> output("seller").output("more", text("courier")));

        hadron.publish("in", Event.ofType("go", "{}").key("k"));

        assertThat(startedByNext()).isEqualTo(2);
    }

    @Test
    void oneOfTwoBranchesIntoACompactedStreamHasTheKey() {
        hadron.applyYaml(TABLE);
        pipeline(
                "stages: [{name: a, outputs: [{name: o, stream: table, optional: true}, {name: more, stream: table, optional: true}]}]");
        work("a", _ -> output("approved"));

        publish("k", "v");

        assertThat(keys("table")).containsExactly("k");
    }

    @Test
    void twoOutputsWithoutKeysIntoACompactedStreamAreParked() {
        hadron.applyYaml(TABLE);
        pipeline(
                "stages: [{name: a, outputs: [{name: o, stream: table}, {name: more, stream: table}]}]");
        work(
                "a",
                task -> {
                    // Spring sets the key by this rule.
                    String key = task.needsOwnKeys("more") ? null : "k";
                    return StageOutcome.done()
                            .output("o", Event.record(key, "debit"))
                            .output("more", Event.record(key, "credit"));
                });

        String id = publish("k", "v");

        assertThat(state(id)).isEqualTo("PARKED");
        assertThat(admin.instance("p", id).timeline().toString()).contains("a key of its own");
        assertThat(hadron.outputs("table")).isEmpty();
    }
}
