package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.StageOutcome;
import io.hadron.client.Transaction;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Orders lie in partition 0. Their events lie there too, or in another partition. */
@Tag("slow")
@Timeout(120)
class WorkflowEventsTest {
    private static final String WAIT = "{name: a, await: {types: [ok], timeout: 1h}}";
    private static final String TWO_WAITS = WAIT + ", {name: b, after: [a], await: {types: [ok]}}";
    private static final String CHARGE =
            "{name: charge, outputs: [{name: paid}]}, {name: a, after: [charge], await: {types: [ok]}}, {name: refund, onFailure: [a], dependencies: [charge.paid]}";

    private final LocalHadron hadron = LocalHadron.start();
    private final PipelineAdmin admin = hadron.admin().pipelines();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        hadron.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRepeatedEventCountsOnceAlsoAfterARerun(int partition) {
        apply("", TWO_WAITS);
        send("order", "k", 0);
        Runnable pay = () -> publish(event("ok", "k", partition).id("1"));
        publish(event("ok", "k", 2).id("1"));
        pay.run();
        assertStates("k", "WAITING");
        publish(event("ok", "k", partition).id("1").source("/other"));
        pay.run();
        assertStates("k", "DONE");
        admin.rerun("p", instances("k").getFirst().id(), "b");
        pay.run();
        assertStates("k", "WAITING");
        assertThat(unclaimed()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPauseKeepsTheOrderOfEventsTriggersAndTimeLimits(int partition) {
        apply("", WAIT);
        send("order", "paid", 0);
        send("order", "unpaid", 0);
        admin.pause("p");
        send("ok", "paid", partition);
        hadron.advance(Duration.ofHours(2));
        send("ok", "early", partition);
        hadron.advance(Duration.ofSeconds(1));
        send("order", "early", 0);
        send("order", "prompt", 0);
        send("ok", "prompt", partition);
        hadron.advance(Duration.ofSeconds(1));
        admin.resume("p");
        hadron.settle();
        assertStates("paid", "DONE");
        assertStates("unpaid", "PARKED");
        assertStates("early", "WAITING");
        assertStates("prompt", "DONE");
        assertThat(unclaimed()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anEarlyEventServesOneInstanceWithinItsTime(int partition) {
        apply("earlyEvents: 10m,", WAIT);
        publish(event("ok", "k", partition).id("1"));
        publish(event("ok", "k", partition).id("1"));
        send("ok", "late", partition);
        hadron.advance(Duration.ofMinutes(9));
        send("order", "k", 0);
        send("order", "k", 0);
        assertStates("k", "DONE", "WAITING");
        assertThat(unclaimed()).isZero();
        hadron.advance(Duration.ofSeconds(61));
        assertThat(unclaimed()).isOne();
        send("order", "late", 0);
        assertStates("late", "WAITING");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aLaterEventDoesNotOvertakeAnEarlyOne(int partition) {
        apply("earlyEvents: 10m,", WAIT + ", {name: use, dependencies: [a.event]}");
        hadron.stage("p", "use").handle(task -> note(task.input("a.event").valueText()));
        publish(Event.ofType("ok", "1").key("k").partition(partition));
        admin.pause("p");
        send("order", "k", 0);
        publish(Event.ofType("ok", "2").key("k").partition(partition));
        admin.resume("p");
        hadron.settle();
        assertThat(calls).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anEventCancelsOnceWithCompensation(int partition) {
        applyCharge("");
        send("order", "k", 0);
        publish(event("stop", "k", partition).id("1"));
        assertStates("k", "CANCELLED");
        admin.rerun("p", instances("k").getFirst().id(), "");
        publish(event("stop", "k", partition).id("1"));
        publish(event("stop", "k", partition).deliverAfter(Duration.ofDays(1)));
        assertThat(calls).containsExactly("charge", "refund", "charge");
        hadron.advance(Duration.ofDays(1));
        assertThat(calls).containsExactly("charge", "refund", "charge", "refund");
        assertThat(unclaimed()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anEarlyCancellationComesBeforeTheFirstTask(int partition) {
        applyCharge("earlyEvents: 10m,");
        send("stop", "k", partition);
        send("order", "k", 0);
        assertThat(calls).isEmpty();
        send("order", "k", 0);
        assertStates("k", "CANCELLED", "WAITING");
    }

    @Test
    void aLargeEventComesFromAPartitionThatWasAddedMeanwhile() {
        apply("unique: key,", WAIT + ", {name: use, dependencies: [a.event]}");
        byte[] value = new byte[3_000_000];
        new Random(1).nextBytes(value);
        hadron.stage("p", "use")
                .handle(task ->
                        note("equal: " + Arrays.equals(value, task.input("a.event").value())));
        send("order", "k", 0);
        applyInput(5);
        publish(Event.ofType("ok", value).key("k").partition(4));
        assertThat(calls).containsExactly("equal: true");
    }

    @Test
    void anInstanceOfAnOldRevisionStillGetsItsType() {
        apply("", WAIT);
        send("order", "k", 0);
        apply("", WAIT.replace("ok", "fine"));
        send("ok", "k", 1);
        assertStates("k", "DONE");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOpenTransactionIsNamed(int partition) {
        apply("", WAIT);
        send("order", "k", 0);
        try (Transaction open = hadron.begin()) {
            var _ = open.publish("in", event("other", "x", partition));
            while (admin.describe("p").lag() == 0) {
                hadron.settle();
            }
            send("ok", "k", 1);
            hadron.advance(Duration.ofSeconds(5));
            assertThat(admin.describe("p").problems())
                    .singleElement()
                    .asString()
                    .contains(open.id());
            open.rollback();
        }
        hadron.advance(Duration.ofSeconds(1));
        assertStates("k", "DONE");
        assertThat(admin.describe("p").problems()).isEmpty();
    }

    private void applyCharge(String rules) {
        apply("cancelOn: [stop], " + rules, CHARGE);
        hadron.stage("p", "charge")
                .handle(_ -> note("charge").output("paid", Event.record(null, "1")));
        hadron.stage("p", "refund").handle(_ -> note("refund"));
    }

    private StageOutcome.Done note(String call) {
        calls.add(call);
        return StageOutcome.done();
    }

    private void applyInput(int partitions) {
        String input =
                "{kind: Stream, metadata: {name: in}, spec: {partitions: %d, maxRecordSize: 8MiB}}"
                        .formatted(partitions);
        hadron.admin()
                .apply(
                        ChangeSet.of("in.yaml", input)
                                .withAllowDataLoss(List.of("Stream/default/in")));
        hadron.settle();
    }

    private void apply(String rules, String stages) {
        applyInput(3);
        hadron.applyYaml(
                "{kind: Pipeline, metadata: {name: p}, spec: {input: in, triggers: [order], %s stages: [%s]}}"
                        .formatted(rules, stages));
    }

    private static Event event(String type, String key, int partition) {
        return Event.ofType(type, "{}").source("/shop").key(key).partition(partition);
    }

    private void send(String type, String key, int partition) {
        publish(event(type, key, partition));
    }

    private void publish(Event event) {
        hadron.publish("in", event);
    }

    private long unclaimed() {
        return admin.describe("p").instances().unclaimed();
    }

    private List<InstanceInfo> instances(String key) {
        return admin.instances("p", InstanceFilter.ALL.withKey(key));
    }

    private void assertStates(String key, String... states) {
        assertThat(instances(key)).extracting(InstanceInfo::state).containsExactly(states);
    }
}
