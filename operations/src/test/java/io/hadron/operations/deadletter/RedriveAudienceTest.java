package io.hadron.operations.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
import io.hadron.operations.LocalCall;
import io.hadron.operations.data.Peek;
import io.hadron.operations.group.Verdict;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A redrive for one group repeats nobody else's work. */
@Timeout(120)
class RedriveAudienceTest {
    @AutoClose private final LocalCall call = LocalCall.start();
    private final List<Message> billed = new CopyOnWriteArrayList<>();
    private final List<String> others = new CopyOnWriteArrayList<>();
    private final List<String> keys = new CopyOnWriteArrayList<>();

    @BeforeEach
    void failAnOrderInOneGroup() {
        LocalHadron hadron =
                call.client()
                        .applyYaml(
                                """
                                {kind: Group, metadata: {name: mailing}, spec: {stream: orders}}
                                ---
                                {kind: Pipeline, metadata: {name: flow}, spec: {input: orders, stages: [{name: a}]}}
                                """);
        hadron.subscription("orders")
                .group("billing")
                .handle(message -> {
                    billed.add(message);
                    return Outcome.reject("no card");
                });
        hadron.subscription("orders")
                .group("mailing")
                .handle(_ -> {
                    others.add("mailing");
                    return Outcome.ack();
                });
        hadron.stage("flow", "a")
                .handle(task -> {
                    others.add("flow");
                    keys.add(task.idempotencyKey());
                    return StageOutcome.done();
                });
        call.order("a");
        hadron.settle();
        others.clear();
    }

    private void redrive(boolean allGroups) {
        redrive(null, allGroups);
    }

    private void redrive(@Nullable String target, boolean allGroups) {
        assertThat(send(target, allGroups)).isEqualTo(1);
    }

    private long send(@Nullable String target, boolean allGroups) {
        var order = new RedriveOrder(target, 10, List.of(), null, "", allGroups);
        var report =
                DeadLetterOperations.redrive(
                        call,
                        LetterOwner.find(call, LocalCall.NAMES, "billing"),
                        order,
                        Allowance.unlimited());
        call.client().settle();
        return report.json().redriven();
    }

    @Test
    void onlyTheFailedGroupGetsTheRecordAndRecognisesIt() {
        redrive(false);
        redrive(false);
        assertThat(others).isEmpty();
        assertThat(call.client().admin().group("mailing").lag()).isZero();
        assertThat(billed).map(Message::redrives).containsExactly(0, 1, 2);
        assertThat(billed).map(Message::originalId).containsOnly(billed.getFirst().recordId());
        assertThat(billed).map(Message::workId).containsOnly(billed.getFirst().recordId());
        assertThat(call.said()).noneMatch(line -> line.contains("readers of"));
    }

    @Test
    void aRecordAtTheLimitsOfItsStreamReturnsOnlyToItsGroupAndToNoSmallerStream() {
        call.client()
                .applyYaml("{kind: Stream, metadata: {name: small}, spec: {maxRecordSize: 1KiB}}");
        byte[] full = new byte[1 << 20];
        new Random(1).nextBytes(full);
        Event headed = LocalCall.record("headed");
        for (int i = 0; i < 1_000; i++) {
            headed = headed.header("h" + i, "1");
        }
        DeadLetterOperations.purge(
                call, LetterOwner.find(call, LocalCall.NAMES, "billing"), _ -> {});
        call.client().publish("orders", Event.record((byte[]) null, full));
        assertThat(send("default/small", false)).isZero();
        call.client().advance(Duration.ofHours(1)); // a kept letter is set aside for a while
        call.client().publish("orders", headed);
        List<String> work = billed.stream().skip(1).map(Message::workId).toList();
        billed.clear();
        others.clear();

        assertThat(send(null, false)).isEqualTo(2);

        assertThat(billed).map(Message::workId).hasSize(2).hasSameElementsAs(work);
        assertThat(others).isEmpty();
    }

    @Test
    void aLetterOfACompactedStreamIsNoNewValueForTheOthers() {
        LocalHadron hadron =
                call.client()
                        .applyYaml(
                                """
                                {kind: Stream, metadata: {name: prices}, spec: {retention: {compact: true}}}
                                ---
                                {kind: Group, metadata: {name: shop}, spec: {stream: prices, deadLetter: dead}}
                                """);
        LetterDesk desk = new LetterDesk(hadron);
        hadron.publish("prices", Event.record("tea", "4"));
        desk.reject("shop");
        hadron.publish("prices", Event.record("coffee", "5"));
        desk.next("shop", new Verdict.Ack());

        var order = new RedriveOrder("default/prices", 10, List.of(), null, "", false);
        var _ =
                DeadLetterOperations.redrive(
                        call, desk.owner("shop"), order, Allowance.unlimited());

        assertThat(desk.next("shop", new Verdict.Ack())).isEqualTo("4");
        assertThat(LocalCall.valuesOf(hadron.outputs("prices"))).containsExactly("4", "5");
    }

    @Test
    void readersSkipTheRecordAndPeekMarksIt() {
        redrive(false);
        assertThat(LocalCall.valuesOf(call.client().outputs("orders"))).containsExactly("a");
        assertThat(new Peek(call, LocalCall.ORDERS, null).newest(10))
                .extracting(Message::addressee)
                .containsExactly(null, "Group/billing");
    }

    @Test
    void eachFailureOfTheSameWorkIsALetterWithAnIdOfItsOwn() {
        redrive(false);
        redrive(false);
        assertThat(call.client().outputs("dead"))
                .map(Message::workId)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void anotherStreamGetsTheWorkIdToo() {
        call.client().applyYaml("{kind: Stream, metadata: {name: later}}");
        redrive("default/later", false);
        assertThat(call.client().outputs("later"))
                .map(Message::workId)
                .containsExactly(billed.getFirst().workId());
    }

    @Test
    void anOutputKeepsItsWorkId() {
        call.client()
                .applyYaml(
                        """
                        {kind: Stream, metadata: {name: carts}}
                        ---
                        {kind: Pipeline, metadata: {name: maker}, spec: {input: carts, stages: [{name: m, outputs: [{name: o, stream: orders}]}]}}
                        """);
        call.client()
                .stage("maker", "m")
                .handle(_ -> StageOutcome.done().output("o", LocalCall.record("made")));
        call.client().publish("carts", LocalCall.record("c"));
        assertThat(send(null, false)).isEqualTo(2);

        List<Message> made =
                billed.stream().filter(message -> "made".equals(message.valueText())).toList();
        assertThat(made).hasSize(2);
        assertThat(made.getLast().workId())
                .isEqualTo(made.getFirst().workId())
                .isNotEqualTo(made.getFirst().recordId());
    }

    @Test
    void aCopyInAnotherStreamIsForAllAndIsOtherWork() {
        call.client().applyYaml("{kind: Stream, metadata: {name: copies}}");
        redrive(false);
        Event copy = LocalCall.record("a").header("step", "next");
        for (RecordHeader header : billed.getLast().headers()) {
            copy = copy.header(header.key(), header.value());
        }
        call.client().publish("copies", copy);
        assertThat(call.client().outputs("copies"))
                .singleElement()
                .matches(message -> message.workId().equals(message.recordId()));
    }

    @Test
    void aSinkCountsAsAnotherReader() {
        try (LocalCall alone = LocalCall.start()) {
            LetterOwner owner = LetterOwner.find(alone, LocalCall.NAMES, "billing");
            assertThat(new RedriveAudience(alone, owner, false).hasOthers()).isFalse();

            alone.client()
                    .applyYaml(
                            "{kind: Account, metadata: {name: crm}, spec: {endpoint: 'http://127.0.0.1'}}")
                    .applyYaml(
                            "{kind: Connector, metadata: {name: hook}, spec: {sink: webhook, input: orders, account: crm}}");

            assertThat(new RedriveAudience(alone, owner, false).hasOthers()).isTrue();
        }
    }

    @Test
    void allGroupsGetItOnRequest() {
        redrive(true);
        assertThat(others).containsExactlyInAnyOrder("mailing", "flow");
        assertThat(keys).containsExactly(keys.getFirst(), keys.getFirst());
        assertThat(call.client().outputs("orders"))
                .map(Message::workId)
                .containsExactly(billed.getFirst().workId(), billed.getFirst().workId());
        assertThat(call.said()).anyMatch(line -> line.contains("readers of default/orders"));
    }

    @Test
    void copiedHeadersNeitherHideNorRenameAnotherRecord() {
        redrive(false);
        Event answer = Event.record(null, "another value");
        for (RecordHeader header : billed.getLast().headers()) {
            answer = answer.header(header.key(), header.value());
        }
        call.client().publish("orders", answer);
        assertThat(others).containsExactlyInAnyOrder("mailing", "flow");
        assertThat(billed.getLast().redrives()).isZero();
        assertThat(billed.getLast().originalId()).isEqualTo(billed.getLast().recordId());
    }
}
