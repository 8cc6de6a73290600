package io.hadron.testkit;

import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageWorker;
import io.hadron.client.Transaction;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.KeyHash;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests pipelines as workers and operators see them. */
class StagesTest extends LocalTest {
    private static final String OUT = "outputs: [{name: o, stream: out}]";

    @Test
    void aDiamondGetsTheOutputsThatItNames() {
        pipeline(
                "triggers: ['order.*'], stages: [{name: a, %s}, {name: b, dependencies: [a.o], %s}, {name: c, after: [a], %s}, {name: d, dependencies: [b.o, c.o], %s}]"
                        .formatted(OUT, OUT, OUT, OUT));
        for (String stage : List.of("a", "b", "c", "d")) {
            work(
                    stage,
                    task ->
                            output(
                                    stage
                                            + task.inputs().values().stream()
                                                    .map(Message::valueText)
                                                    .toList()));
        }
        hadron.publish("in", Event.ofType("order.created", "{}").key("k"));
        hadron.publish("in", Event.ofType("order.created.twice", "{}"));
        publish("k", "no type");
        assertThat(values("out"))
                .containsExactlyInAnyOrder("a[]", "b[a[]]", "c[]", "d[b[a[]], c[]]");
        assertThat(hadron.outputs("out"))
                .as("the event's key chooses the partition")
                .allMatch(output -> output.partition() == KeyHash.partition(new byte[] {'k'}, 3));
        assertThat(admin.describe("p").instances().started()).isEqualTo(1);
    }

    @Test
    void startDecidesWhetherANewPipelineGetsOldEvents() {
        publish("k", "old");
        pipeline("start: latest, stages: [{name: a}]");
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: all}, spec: {input: in, start: first, stages: [{name: a}]}}");
        publish("k", "new");
        assertThat(admin.describe("p").instances().started()).isEqualTo(1);
        assertThat(admin.describe("all").instances().started()).isEqualTo(2);
    }

    @Test
    void aParkedKeyHoldsBackOnlyItself() {
        pipeline("ordering: key, maxParallel: 1, stages: [{name: a, %s}]".formatted(OUT));
        AtomicBoolean repaired = new AtomicBoolean();
        List<String> done = new CopyOnWriteArrayList<>();
        work(
                "a",
                task -> {
                    if ("bad".equals(task.root().valueText()) && !repaired.get()) {
                        return StageOutcome.reject("no");
                    }
                    done.add(task.root().valueText());
                    return output("");
                });
        String bad = publish("x", "bad");
        String behind = publish("x", "behind");
        publish("y", "other");
        assertThat(List.of(state(bad), state(behind))).containsExactly("PARKED", "BEHIND_KEY");
        assertThat(admin.instance("p", behind).behind()).isEqualTo(bad);
        assertThat(admin.instances("p", InstanceFilter.ALL.withKey("x")))
                .extracting(InstanceInfo::id)
                .containsExactly(bad, behind);
        repaired.set(true);
        assertThat(admin.retry("p", bad)).isTrue();
        hadron.settle();
        assertThat(done).containsExactly("other", "bad", "behind");
    }

    @Test
    @Tag("slow")
    void thousandsOfParkedInstancesComeBackWithinTheLimit() {
        pipeline("maxParallel: 7, stages: [{name: a}]");
        StageWorker failing = work("a", _ -> StageOutcome.reject("no"));
        try (Publisher publisher = hadron.publisher("in")) {
            IntStream.range(0, 2_500)
                    .forEach(i -> publisher.publishAsync(Event.record(null, "v" + i)).isDone());
        }
        hadron.settle();
        failing.close();
        assertThat(admin.instances("p", new InstanceFilter(true, false, "a", null, 5_000)))
                .hasSize(2_500);
        assertThat(admin.retryParked("p", "a")).isEqualTo(2_500);
        assertThat(admin.describe("p").instances().running()).isEqualTo(7);
        work("a", _ -> StageOutcome.done());
        hadron.settle();
        assertThat(admin.describe("p").instances().done()).isEqualTo(2_500);
    }

    @Test
    void wrongOutputsFailTheAttemptAndAppearNowhere() {
        pipeline("stages: [{name: a, retry: {maxAttempts: 1}, %s}]".formatted(OUT));
        Map<String, StageOutcome> outcomes =
                Map.of(
                        "missing",
                        StageOutcome.done(),
                        "undeclared",
                        output("v").output("x", Event.record(null, "v")),
                        "large",
                        output("v".repeat((1 << 20) + 1_000)),
                        "partition",
                        StageOutcome.done().output("o", Event.record(null, "v").partition(3)));
        work("a", task -> outcomes.get(task.root().valueText()));
        Map.of(
                        "missing",
                        "OUTPUTS_MISMATCH",
                        "undeclared",
                        "OUTPUTS_MISMATCH",
                        "large",
                        "RECORD_TOO_LARGE",
                        "partition",
                        "names partition 3")
                .forEach((kind, reason) -> {
                    InstanceInfo instance = admin.instance("p", publish("k", kind));
                    assertThat(instance.state()).isEqualTo("PARKED");
                    assertThat(instance.timeline().getFirst().text()).contains(reason);
                });
        assertThat(values("out")).isEmpty();
    }

    @Test
    void aResultAfterTheTimeLimitIsRefused() throws InterruptedException {
        hadron.patience(Duration.ofMillis(200));
        pipeline("stages: [{name: a, timeout: 1m, %s}]".formatted(OUT));
        CountDownLatch extended = new CountDownLatch(1);
        CountDownLatch wake = new CountDownLatch(1);
        BlockingQueue<Throwable> errors = new LinkedBlockingQueue<>();
        Set<String> keys = ConcurrentHashMap.newKeySet();
        hadron.stage("p", "a")
                .onError((_, error) -> errors.add(error))
                .handle(task -> {
                    keys.add(task.idempotencyKey());
                    if (task.attempt() == 1) {
                        task.extend(Duration.ofMinutes(10));
                        extended.countDown();
                        wake.await();
                    }
                    return output("attempt " + task.attempt());
                });
        String id = publish("k", "v");
        extended.await();
        hadron.advance(Duration.ofMinutes(9));
        assertThat(state(id)).isEqualTo("RUNNING");
        hadron.advance(Duration.ofMinutes(2));
        await().until(() -> state(id).equals("DONE"));
        wake.countDown();
        assertThat(errors.take()).isInstanceOf(HadronException.StaleDelivery.class);
        assertThat(values("out")).containsExactly("attempt 2");
        assertThat(keys).hasSize(1);
    }

    @Test
    void anInstanceKeepsItsRevisionAndItsRemovedStage() {
        pipeline("stages: [{name: a}, {name: old, after: [a], %s}]".formatted(OUT));
        String first = publish("k", "1");
        pipeline("stages: [{name: a}, {name: new, after: [a], %s}]".formatted(OUT));
        String second = publish("k", "2");
        for (String stage : List.of("a", "old", "new")) {
            work(
                    stage,
                    task ->
                            task.outputs().isEmpty()
                                    ? StageOutcome.done()
                                    : output(stage + task.root().valueText()));
        }
        assertThat(values("out")).containsExactlyInAnyOrder("old1", "new2");
        assertThat(
                        List.of(
                                admin.instance("p", first).revision(),
                                admin.instance("p", second).revision()))
                .containsExactly(1L, 2L);
        assertFails(ErrorCode.UNKNOWN_STAGE, () -> work("never", _ -> StageOutcome.done()));
    }

    @Test
    void aRerunUsesTheStoredInputs() {
        pipeline("stages: [{name: a, %s}, {name: b, dependencies: [a.o], %s}]".formatted(OUT, OUT));
        AtomicInteger calls = new AtomicInteger();
        work("a", _ -> output("a" + calls.incrementAndGet()));
        work("b", task -> output(task.input("a.o").valueText() + " for " + task.instance()));
        String id = publish("k", "v");
        assertThat(admin.rerun("p", id, "b")).isEqualTo(id + "#2");
        assertThat(values("out")).containsExactly("a1", "a1 for " + id, "a1 for " + id + "#2");
        assertFails(ErrorCode.UNKNOWN_STAGE, () -> admin.rerun("p", id, "c"));
        assertFails(ErrorCode.INSTANCE_STATE, () -> admin.cancel("p", id));
        assertFails(ErrorCode.UNKNOWN_INSTANCE, () -> admin.instance("p", "0/999"));
    }

    @Test
    void pausedAndCancelledInstancesGetNoTasks() {
        pipeline("stages: [{name: a, %s}]".formatted(OUT));
        String cancelled = publish("k", "cancelled");
        publish("k", "ready");
        admin.pause("p");
        publish("k", "later");
        admin.cancel("p", cancelled);
        work("a", task -> output(task.root().valueText()));
        assertThat(values("out")).isEmpty();
        assertThat(admin.describe("p").lag()).isEqualTo(1);
        admin.resume("p");
        assertThat(values("out")).containsExactlyInAnyOrder("ready", "later");
    }

    @Test
    void noHeldTaskBeginsAfterAPauseHasReturned() {
        hadron.patience(Duration.ZERO)
                .applyYaml(
                        "{kind: Pipeline, metadata: {name: p}, spec: {input: out, stages: [{name: a}]}}");
        CountDownLatch wake = new CountDownLatch(1);
        AtomicInteger begun = new AtomicInteger();
        hadron.stage("p", "a")
                .maxInFlight(1)
                .handle(_ -> {
                    begun.incrementAndGet();
                    wake.await();
                    return StageOutcome.done();
                });
        hadron.publish("out", Event.record(null, "runs").partition(0));
        await().until(() -> begun.get() == 1);
        hadron.publish("out", Event.record(null, "held").partition(1));
        admin.pause("p");
        wake.countDown();
        await().until(() -> admin.describe("p").stages().getFirst().inFlight() == 0);
        assertThat(begun).hasValue(1);
        admin.resume("p");
        await().until(() -> begun.get() == 2);
    }

    @Test
    void anEventThatIsGivenUpGoesToTheDeadLetters() {
        pipeline(
                "deadLetter: letters, stages: [{name: a, retry: {maxAttempts: 3, backoff: {from: 1h}}}]");
        work(
                "a",
                _ -> {
                    throw new IOException("card service: 503");
                });
        String id = publish("k", "v");
        hadron.advance(Duration.ofDays(1));
        assertThat(state(id)).isEqualTo("DEAD_LETTERED");
        assertThat(hadron.outputs("letters"))
                .singleElement()
                .extracting(
                        Message::valueText,
                        letter -> letter.header("hadron-dl-attempts"),
                        letter -> letter.header("hadron-dl-reason"))
                .containsExactly("v", "3", "IOException: card service: 503");
    }

    @Test
    void aChainOfMoreThanAHundredHopsIsParked() {
        pipeline("triggers: [again], stages: [{name: a, outputs: [{name: o, stream: in}]}]");
        work("a", _ -> StageOutcome.done().output("o", Event.ofType("again", "{}")));
        hadron.publish("in", Event.ofType("again", "{}"));
        assertThat(admin.describe("p").instances())
                .extracting(PipelineInfo.Instances::done, PipelineInfo.Instances::parked)
                .containsExactly(100L, 1L);
    }

    @Test
    void eventsOfATransactionStartWhenItIsCommitted() {
        pipeline("stages: [{name: a, %s}]".formatted(OUT));
        work("a", task -> output(task.root().valueText()));
        Transaction kept = hadron.begin();
        Transaction dropped = hadron.begin();
        kept.publish("in", Event.record("k", "kept")).offset();
        dropped.publish("in", Event.record("k", "dropped")).offset();
        publish("k", "plain");
        hadron.advance(Duration.ofSeconds(5));
        assertThat(values("out")).containsExactly("plain");
        dropped.rollback();
        kept.commit();
        assertThat(values("out")).containsExactly("plain", "kept");
    }

    @Test
    void aWorkerWaitsForAPipelineThatIsCreatedAgain() {
        pipeline("stages: [{name: a}]");
        Set<String> keys = ConcurrentHashMap.newKeySet();
        work(
                "a",
                task -> {
                    keys.add(task.idempotencyKey());
                    return StageOutcome.done();
                });
        publish("k", "v");
        hadron.admin().delete(List.of(new ObjectRef("Pipeline", "default", "p")), true);
        assertFails(ErrorCode.UNKNOWN_PIPELINE, () -> work("a", _ -> StageOutcome.done()));
        pipeline("start: first, stages: [{name: a}]");
        await().atMost(Duration.ofSeconds(30)).until(() -> keys.size() == 2);
    }
}
