package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.internal.ClientTools;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Limits of stages and groups, and the turns of tenants and lists, on virtual time. */
class VirtualLimitsTest extends LocalTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Instant> starts = new CopyOnWriteArrayList<>();
    private final List<Integer> attempts = new CopyOnWriteArrayList<>();
    private final List<String> served = new CopyOnWriteArrayList<>();

    private void limitStage(String fields) {
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: out, stages: [{name: a, %s}]}}"
                        .formatted(fields));
    }

    private void limitGroup(String fields) {
        hadron.applyYaml(
                "{kind: Group, metadata: {name: g}, spec: {stream: out, start: first, %s}}"
                        .formatted(fields));
    }

    /** Spreads the records over the three partitions. */
    private void fill(int count) {
        IntStream.range(0, count).forEach(i -> hadron.publish("out", Event.record("k" + i, "v")));
    }

    private void started(int attempt) {
        starts.add(hadron.now());
        attempts.add(attempt);
    }

    private void noteStarts() {
        work(
                "a",
                task -> {
                    started(task.attempt());
                    return StageOutcome.done();
                });
    }

    private void consume(HadronClient client) {
        client.subscription("out")
                .group("g")
                .handle(message -> {
                    started(1);
                    return Outcome.ack();
                });
    }

    private Collection<String> groupProblems() {
        return ClientTools.of(hadron.admin()).causes().group("g").readProblems().values();
    }

    private void assertStartsApart(Duration least) {
        for (int i = 1; i < starts.size(); i++) {
            assertThat(Duration.between(starts.get(i - 1), starts.get(i)))
                    .as("gap before start " + i)
                    .isGreaterThanOrEqualTo(least);
        }
    }

    @Test
    void aHeldBackTaskUsesNeitherAnAttemptNorItsTimeout() {
        limitStage("timeout: 1s, retry: {maxAttempts: 1}, limit: {rate: 1, per: 3s}");
        fill(4);
        noteStarts();
        hadron.advance(SECOND.multipliedBy(11));
        assertThat(attempts).containsExactly(1, 1, 1, 1);
        assertStartsApart(Duration.ofMillis(2_900));
        assertThat(admin.instances("p", InstanceFilter.ALL))
                .map(each -> each.state())
                .containsExactly("DONE", "DONE", "DONE", "DONE");
    }

    @Test
    void aStagesLimitChangesAndEndsForOpenInstances() {
        limitStage("limit: {rate: 1, per: 1h}");
        fill(20);
        noteStarts();
        hadron.advance(SECOND.multipliedBy(2));
        assertThat(starts).hasSize(1);
        assertThat(admin.overview("p").heldBack()).containsEntry("a", 19L);
        limitStage("limit: {rate: 4}");
        hadron.advance(SECOND.multipliedBy(2));
        assertThat(starts).hasSizeBetween(8, 10);
        limitStage("timeout: 9s");
        hadron.settle();
        assertThat(starts).hasSize(20);
        assertThat(admin.overview("p").heldBack()).isEmpty();
    }

    @Test
    void aRenamedStageKeepsItsLimitForOpenInstances() {
        limitStage("limit: {rate: 1}");
        fill(9);
        hadron.settle();
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: out, stages: [{name: b}]}}");
        noteStarts();
        hadron.advance(SECOND.multipliedBy(11));
        assertThat(starts).hasSize(9);
        assertStartsApart(Duration.ofMillis(900));
    }

    @Test
    void theClockDoesNotRunAheadToTheNextPermit() {
        limitStage("limit: {rate: 40}");
        fill(30);
        noteStarts();
        hadron.settle();
        assertThat(starts).hasSizeLessThan(10);
        int before = starts.size();
        hadron.advance(Duration.ofMillis(250));
        assertThat(starts).hasSizeBetween(before + 9, before + 11);
    }

    @Test
    void aStageHasItsTasksInFlightOverAllPartitions() throws InterruptedException {
        hadron.patience(Duration.ofMillis(100));
        limitStage("limit: {inFlight: 2}");
        fill(6);
        Semaphore begun = new Semaphore(0);
        Semaphore ends = new Semaphore(0);
        hadron.stage("p", "a")
                .maxInFlight(6)
                .handle(_ -> {
                    begun.release();
                    ends.acquire();
                    return StageOutcome.done();
                });
        hadron.advance(SECOND);
        begun.acquire(2);
        ends.release();
        begun.acquire();
        hadron.advance(SECOND);
        assertThat(begun.availablePermits()).isZero();
        assertThat(admin.overview("p").heldBack()).containsEntry("a", 3L);
        ends.release(5);
        begun.acquire(3);
    }

    @Test
    void aGroupsRateChangesAndEnds() {
        limitGroup("ackTimeout: 1s, limit: {rate: 2}");
        fill(30);
        consume(hadron);
        hadron.advance(SECOND.multipliedBy(4));
        assertThat(starts).hasSizeBetween(7, 9);
        assertStartsApart(Duration.ofMillis(450));
        int before = starts.size();
        limitGroup("ackTimeout: 1s, limit: {rate: 5}");
        hadron.advance(SECOND.multipliedBy(2));
        assertThat(starts).hasSizeBetween(before + 9, before + 11);
        limitGroup("ackTimeout: 1s");
        hadron.settle();
        assertThat(starts).hasSize(30);
        assertThat(groupProblems()).isEmpty();
    }

    @Test
    void aGroupHasItsMessagesInFlightOverAllPartitions() {
        hadron.patience(Duration.ofMillis(100));
        limitGroup("limit: {inFlight: 2}");
        fill(6);
        try (Consumer consumer = hadron.subscription("out").group("g").open()) {
            hadron.advance(SECOND);
            List<Delivery> held = new ArrayList<>(List.of(next(consumer), next(consumer)));
            for (int i = 0; i < 4; i++) {
                hadron.advance(SECOND);
                assertThat(consumer.poll(Duration.ZERO)).isNull();
                held.removeFirst().ackAndWait();
                held.add(next(consumer));
            }
            assertThat(held).map(Delivery::attempt).containsExactly(1, 1);
        }
    }

    private static Delivery next(Consumer consumer) {
        return Objects.requireNonNull(consumer.poll(Duration.ofSeconds(20)));
    }

    @Test
    void aHeldBackGroupTellsItsMembersAndItsOperator() throws InterruptedException {
        String cause = "messages wait for the group's limit of 1 in 10s";
        limitGroup("limit: {rate: 1, per: 10s}");
        hadron.publish("out", Event.record("k", "first"));
        Receipt second = hadron.publish("out", Event.record("k", "second"));
        BlockingQueue<String> notices = new LinkedBlockingQueue<>();
        try (HadronClient client =
                HadronClient.builder(hadron.url()).onNotice(notices::add).connect()) {
            consume(client);
            awaitFirstStart();
            hadron.advance(SECOND.multipliedBy(3));
            assertThat(notices.take()).contains(cause);
            assertThat(groupProblems()).containsExactly(cause);
            assertThat(
                            hadron.admin()
                                    .explain("out", second.partition(), second.offset(), "g")
                                    .text())
                    .endsWith(cause);
            hadron.advance(SECOND.multipliedBy(9));
            assertThat(starts).hasSize(2);
            assertThat(groupProblems()).isEmpty();
        }
    }

    private void awaitFirstStart() {
        while (starts.isEmpty()) {
            hadron.advance(Duration.ofMillis(10));
        }
    }

    /** Publishes one event for each "tenant:key", and returns them in the order of their tasks. */
    private List<String> order(String rules, String... events) {
        pipeline(rules + ", stages: [{name: a}]");
        for (String event : events) {
            String[] parts = event.split(":", -1);
            Event record = Event.record(parts[1], event);
            hadron.publish("in", parts[0].isEmpty() ? record : record.header("t", parts[0]));
        }
        hadron.settle();
        serveAlone("a");
        return served;
    }

    private void serveAlone(String stage) {
        hadron.stage("p", stage)
                .maxInFlight(1)
                .handle(task -> {
                    served.add(task.root().valueText());
                    return StageOutcome.done();
                });
        hadron.settle();
    }

    @Test
    void freePlacesGoToTheTenantsInTurn() {
        String rules = "maxParallel: 1, tenants: {header: t}";
        assertThat(order(rules, "a:1", "a:2", "a:3", "a:4", "b:5", "b:6"))
                .containsExactly("a:1", "b:5", "a:2", "b:6", "a:3", "a:4");
    }

    @Test
    void withoutAHeaderInTheSpecTheKeyIsTheTenant() {
        assertThat(order("maxParallel: 1, tenants: {}", "1:x", "2:x", "3:x", "4:y"))
                .containsExactly("1:x", "4:y", "2:x", "3:x");
    }

    @Test
    void eventsWithoutTheHeaderShareOneTurn() {
        assertThat(order("maxParallel: 1, tenants: {header: t}", ":1", ":2", ":3", "b:4", "b:5"))
                .containsExactly(":1", "b:4", ":2", "b:5", ":3");
    }

    @Test
    void theOrderOfAKeyComesBeforeATenantsTurn() {
        String rules = "maxParallel: 1, ordering: key, tenants: {header: t}";
        assertThat(order(rules, "a:1", "a:2", "a:x", "b:x", "c:3"))
                .hasSize(5)
                .startsWith("a:1", "c:3")
                .containsSubsequence("a:x", "b:x");
    }

    @Test
    void aTenantAtItsLimitLeavesThePlacesToOthers() {
        pipeline("tenants: {header: t, maxParallel: 2}, stages: [{name: a}]");
        List<String> ids = new ArrayList<>();
        for (String tenant : List.of("a", "a", "a", "b")) {
            ids.add(
                    "0/"
                            + hadron.publish("in", Event.record(null, "v").header("t", tenant))
                                    .offset());
        }
        assertThat(ids).map(this::state).containsExactly("RUNNING", "RUNNING", "QUEUED", "RUNNING");
        admin.cancel("p", ids.getFirst());
        assertThat(state(ids.get(2))).isEqualTo("RUNNING");
    }

    @Test
    void theItemsOfALongListTakeTurnsWithOtherInstances() {
        pipeline(
                "stages: [{name: plan, outputs: [{name: items, many: true}]}, {name: a, each: plan.items}]");
        work(
                "plan",
                task ->
                        StageOutcome.done()
                                .outputs(
                                        "items",
                                        Collections.nCopies(
                                                Integer.parseInt(task.root().valueText()),
                                                Event.record(null, "item"))));
        state(publish("long", "20"));
        state(publish("short", "2"));
        serveAlone("a");
        assertThat(served).hasSize(22).startsWith("20", "2", "20", "2", "20");
    }
}
