package io.hadron.operations.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import io.hadron.operations.Report;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.operations.deadletter.RedriveResult;
import io.hadron.operations.finding.Finding;
import io.hadron.operations.finding.Findings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a support team does with single orders. */
@Tag("slow")
@Timeout(120)
class SupportTest {
    private static final String P = "default/p";
    private static final String CHARGE =
            "{name: charge, retry: {maxAttempts: 1, onUnknown: park}, outputs: [{name: paid, stream: payments}]}";

    @AutoClose private final LocalCall call = LocalCall.start();
    private final InstanceOrders orders = new InstanceOrders(call, P);
    private final List<String> keys = new CopyOnWriteArrayList<>();

    private void apply(String fields) {
        call.client()
                .applyYaml(
                        """
                        {kind: Stream, metadata: {name: in}, spec: {partitions: 2, maxRecordSize: 16MiB}}
                        ---
                        {kind: Stream, metadata: {name: payments}, spec: {maxRecordSize: 16MiB}}
                        ---
                        {kind: Pipeline, metadata: {name: p}, spec: {input: in, %s}}
                        """
                                .formatted(fields));
    }

    private void work(String stage, Function<StageTask, StageOutcome> handler) {
        call.client()
                .stage(P, stage)
                .handle(task -> {
                    keys.add(task.idempotencyKey());
                    return handler.apply(task);
                });
    }

    private String publish(Event event) {
        Receipt receipt = call.client().publish("in", event);
        return receipt.partition() + "/" + receipt.offset();
    }

    private InstanceHistory show(String id) {
        call.client().settle();
        return PipelineOperations.instance(call, P, id);
    }

    private Report<RunResult> run(String key, String value, Duration wait) {
        return new PipelineRun(call, P, () -> true)
                .start(
                        new PipelineRun.Trigger(key, null, null),
                        value.getBytes(StandardCharsets.UTF_8),
                        wait);
    }

    private List<Finding> findings(Finding.Kind kind) {
        return new Findings()
                .check(call, "", false).json().stream().filter(one -> one.kind() == kind).toList();
    }

    private RedriveResult redrive(@Nullable String target) {
        return DeadLetterOperations.redrive(
                        call,
                        LetterOwner.find(call, LocalCall.NAMES, "p"),
                        new RedriveOrder(target, 10, List.of(), null, "", false),
                        new Allowance(
                                Deadline.after(call.timeout()), Allowance.unlimited().memory()))
                .json();
    }

    @Test
    void aResolvedOutputLooksLikeThatOfAWorker() {
        apply("stages: [" + CHARGE + "]");
        String outputs = "{\"paid\": {\"value\": \"r1\", \"headers\": {\"ce_type\": \"paid\"}}}";
        work(
                "charge",
                task ->
                        "lost".equals(task.root().valueText())
                                ? StageOutcome.retryLater("no answer")
                                : Resolutions.of(outputs, null));
        String worked = publish(Event.record("k", "fine").header("traceparent", "t"));
        String id = publish(Event.record("k", "lost").header("traceparent", "t"));
        assertThat(show(id).stages().get(0).uncertain()).isTrue();
        assertThat(show(id).stages().get(0).idempotencyKey()).isEqualTo(keys.getLast());
        assertThat(findings(Finding.Kind.UNKNOWN_OUTCOME)).hasSize(1);
        assertThat(findings(Finding.Kind.PARKED_STAGE)).hasSize(1);
        assertThatThrownBy(() -> orders.resolve(id, "charge", null, StageOutcome.done()))
                .hasMessageContaining("OUTPUTS_MISMATCH");
        assertThatThrownBy(() -> orders.resolve(id, "chrge", null, StageOutcome.done()))
                .hasMessageContaining("UNKNOWN_STAGE");
        assertThatThrownBy(
                        () -> orders.resolve(worked, "charge", null, Resolutions.of(outputs, null)))
                .hasMessageContaining("INSTANCE_STATE");

        orders.resolve(id, "charge", null, Resolutions.of(outputs, null));

        assertThat(show(id).instance().state()).isEqualTo("DONE");
        assertThat(findings(Finding.Kind.UNKNOWN_OUTCOME)).isEmpty();
        assertThatThrownBy(() -> orders.resolve(id, "charge", null, StageOutcome.reject("no")))
                .hasMessageContaining("INSTANCE_STATE");
        assertThat(
                        orders.resolve(id, "charge", null, Resolutions.of(outputs, null))
                                .alreadyApplied())
                .isTrue();
        List<Message> paid = call.client().outputs("payments");
        assertThat(paid).hasSize(2);
        for (String header :
                List.of("ce_id", "ce_source", "ce_hadroninstance", "hadron-hops", "traceparent")) {
            assertThat(paid.getLast().header(header))
                    .isEqualTo(String.valueOf(paid.getFirst().header(header)).replace(worked, id));
        }
    }

    @Test
    void itemsAreResolvedOneByOne() {
        apply(
                "stages: [{name: split, outputs: [{name: items, many: true}]}, {name: pick, each: split.items, retry: {maxAttempts: 1, onUnknown: park}}, {name: undo, onFailure: [pick]}]");
        work(
                "split",
                _ ->
                        StageOutcome.done()
                                .outputs(
                                        "items",
                                        List.of(LocalCall.record("a"), LocalCall.record("b"))));
        work("pick", _ -> StageOutcome.retryLater("no answer"));
        work("undo", _ -> StageOutcome.done());
        String id = publish(Event.record("k", "v"));
        assertThatThrownBy(() -> orders.resolve(id, "pick", null, StageOutcome.done()))
                .hasMessageContaining("index");
        orders.resolve(id, "pick", 0, StageOutcome.done());
        assertThat(show(id).stages().get(1).idempotencyKey()).isIn(keys).endsWith("/pick/1");
        orders.resolve(id, "pick", 1, Resolutions.of(null, "not picked"));
        assertThat(show(id).instance().state()).isEqualTo("COMPENSATED");
    }

    @Test
    void aResolutionIsExactlyOneDefiniteOutcome() {
        for (String wrong :
                List.of(
                        "{}",
                        "[]",
                        "{\"outputs\": null}",
                        "{\"reject\": \"\"}",
                        "{\"fail\": \"x\"}",
                        "{\"outputs\": {}, \"reject\": \"x\"}",
                        "{\"outputs\": {\"a\": 1}}",
                        "{\"outputs\": {}, \"outputs\": {}}",
                        "{\"outputs\": {}}}")) {
            assertThatThrownBy(() -> Resolutions.of(wrong), wrong)
                    .extracting("kind")
                    .isEqualTo(FailureKind.USAGE);
        }
    }

    @Test
    void valuesComeFromTheMachineAndFromStreams() {
        apply(
                "stages: [{name: charge, outputs: [{name: note}, {name: paid, stream: payments, many: true}]}, {name: ship, dependencies: [charge.note]}]");
        work(
                "charge",
                _ ->
                        StageOutcome.done()
                                .output("note", LocalCall.record("n"))
                                .outputs(
                                        "paid",
                                        List.of(LocalCall.record("a"), LocalCall.record("b"))));
        String id = publish(Event.record("k", "v"));
        assertThat(show(id).stages().get(1).inputs()).containsExactly("root", "charge.note");
        assertThat(Json.tree(PipelineOperations.values(call, P, id)).findValuesAsText("value"))
                .containsExactly("v", "n", "a", "b");

        call.admin().trim("payments", 0, call.client().outputs("payments").getLast().offset() + 1);
        call.client().publish("payments", LocalCall.record("of another order"));
        assertThat(Json.tree(PipelineOperations.values(call, P, id)).findValuesAsText("missing"))
                .hasSize(2);
    }

    @Test
    void largeValuesAreCutAndTheirInstancesAreListedWithTheirKeys() {
        apply("stages: [" + CHARGE + "]");
        work(
                "charge",
                task ->
                        StageOutcome.done()
                                .output("paid", Event.record(null, task.root().value())));
        String id = publish(Event.record("k", "€".repeat(2 << 20)));
        assertThat(
                        PipelineOperations.instances(call, P, InstanceFilter.ALL)
                                .json()
                                .getFirst()
                                .facts()
                                .key())
                .isEqualTo("k");
        JsonNode values = Json.tree(PipelineOperations.values(call, P, id));
        assertThat(values.at("/0/bytes").asInt()).isEqualTo(6 << 20);
        assertThat(values.at("/0/cut").asBoolean()).isTrue();
        assertThat(values.at("/0/record/value").asText().length()).isEqualTo((1 << 20) / 3);
        assertThat(values.at("/1/missing").asText()).contains("too large", "default/payments/0/");
    }

    @Test
    void aKeyIsCancelledOnAllPartitionsAndFoundByStateAndTime() {
        apply("stages: [" + CHARGE + "]");
        String first = publish(Event.record("k", "v").partition(0));
        String second = publish(Event.record("k", "v").partition(1));
        String other = publish(Event.record("other", "v"));
        String between = show(other).instance().facts().started().plusSeconds(1_800).toString();
        call.client().advance(Duration.ofHours(1));
        assertThat(orders.cancelKey("k", true).json().instances()).containsExactly(first, second);
        assertThatThrownBy(() -> orders.cancelKey("k", false))
                .hasMessageContaining("no open instance");
        assertThat(listed("cancelled", null, null)).containsExactly(first, second);
        assertThat(listed(null, between, null)).containsExactly(first, second);
        assertThat(listed(null, null, between)).containsExactly(other);
        assertThat(listed("COMPENSATED", null, null)).isEmpty();
        assertThatThrownBy(() -> listed("finished", null, null)).hasMessageContaining("DONE");
        assertThatThrownBy(() -> listed(null, "17", null)).hasMessageContaining("not a time");
    }

    private List<String> listed(
            @Nullable String state, @Nullable String since, @Nullable String until) {
        InstanceQuery query =
                new InstanceQuery(
                        InstanceFilter.ALL, InstanceQuery.scope(call, state, since, until), null);
        return PipelineOperations.instances(call, P, query, false).json().stream()
                .map(row -> row.id())
                .toList();
    }

    @Test
    void aParkedInstanceThatBlocksItsKeyIsAFinding() {
        apply("triggers: [tick], unique: key, stages: [{name: report}]");
        work("report", _ -> StageOutcome.reject("no"));
        String id = publish(Event.ofType("tick", "{}").key("nightly"));
        assertThat(show(id).instance().state()).isEqualTo("PARKED");

        publish(Event.ofType("tick", "{}").key("nightly"));
        call.client().settle();

        assertThat(findings(Finding.Kind.PARKED_STAGE))
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains("next runs of a schedule", "dropped 1 duplicate");
    }

    @Test
    void aRunTellsHowItEnds() {
        apply("triggers: [made], unique: key, stages: [" + CHARGE + "]");
        assertThat(run("a", "fine", Duration.ofMillis(1)).shortfall())
                .isEqualTo(FailureKind.UNAVAILABLE);
        assertThat(run("a", "fine", call.timeout()).failure())
                .hasMessageContainingAll("is a duplicate", "RUNNING");
        work(
                "charge",
                task ->
                        "bad".equals(task.root().valueText())
                                ? StageOutcome.reject("no card")
                                : StageOutcome.done()
                                        .output(
                                                "paid",
                                                LocalCall.record("for " + task.root().type())));
        Report<RunResult> done = run("b", "x".repeat(200_000), call.timeout());
        assertThat(done.failure()).isNull();
        assertThat(Json.tree(done.json()).at("/outputs/charge.paid/value").asText())
                .isEqualTo("for made");
        assertThat(run("c", "bad", call.timeout()).failure())
                .hasMessageEndingWith("is parked at charge: no card");
        apply("triggers: [made, copied], unique: key, stages: [" + CHARGE + "]");
        assertThatThrownBy(() -> run("d", "fine", call.timeout()))
                .hasMessageContaining("several types");
    }

    @Test
    void aRedriveKeepsTheKeysAndTheStagesThatAreDone() {
        apply("deadLetter: dead, stages: [{name: charge}, {name: ship, after: [charge]}]");
        work("charge", _ -> StageOutcome.done());
        work("ship", _ -> keys.size() == 2 ? StageOutcome.reject("closed") : StageOutcome.done());
        String id = publish(Event.record("k", "v"));
        assertThat(redrive(null).redriven()).isOne();
        assertThat(show(id).instance().state()).isEqualTo("DONE");
        assertThat(keys).containsExactly(keys.get(0), keys.get(1), keys.get(1));
        assertThat(call.client().outputs("in")).hasSize(1);
    }

    @Test
    void aRedriveAsANewInstanceMustBeAskedForAndKeepsTheKeys() {
        apply("deadLetter: dead, history: 0, unique: key, stages: [{name: ship}]");
        work("ship", _ -> keys.size() == 1 ? StageOutcome.reject("closed") : StageOutcome.done());
        publish(Event.ofType("made", "{}").key("k"));
        assertThat(redrive(null).keptLetters().get(0).reason())
                .contains("runs all stages again", "--to default/in");
        call.client().advance(Duration.ofHours(1)); // a kept letter is set aside for a while
        assertThat(redrive("default/in").redriven()).isOne();
        call.client().settle();
        assertThat(keys).containsExactly(keys.get(0), keys.get(0));
        assertThat(call.said())
                .anyMatch(line ->
                        line.startsWith("warning") && line.contains("runs all stages again"));
    }

    @Test
    void anUnclaimedEventIsAFinding() {
        apply("triggers: [made], stages: [{name: approval, await: {types: [approved]}}]");
        publish(Event.ofType("approved", "{}").key("order-9").source("/desk"));
        call.client().advance(Duration.ofSeconds(30));
        assertThat(findings(Finding.Kind.UNCLAIMED_EVENTS).toString()).contains("order-9", "/desk");
        call.client().advance(Duration.ofDays(2));
        assertThat(findings(Finding.Kind.UNCLAIMED_EVENTS)).isEmpty();
    }

    @Test
    void waitsShowTheirEventOrTheirTimeLimit() {
        apply(
                "triggers: [made], stages: [{name: a, await: {types: [paid]}}, {name: b, await: {types: [seen], timeout: 1m, onTimeout: continue}}]");
        String id = publish(Event.ofType("made", "1").key("k"));
        publish(Event.ofType("paid", "2").key("k"));
        call.client().advance(Duration.ofMinutes(2));
        JsonNode values = Json.tree(PipelineOperations.values(call, P, id));
        assertThat(values.findValuesAsText("name")).containsExactly("root", "a.event", "b.timeout");
        assertThat(values.findValuesAsText("value")).containsExactly("1", "2", "{}");
    }
}
