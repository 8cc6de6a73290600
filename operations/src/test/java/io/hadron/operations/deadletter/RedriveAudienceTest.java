package io.hadron.operations.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
import io.hadron.operations.LocalCall;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.testkit.LocalHadron;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
                .handle(_ -> {
                    others.add("flow");
                    return StageOutcome.done();
                });
        call.order("a");
        hadron.settle();
        others.clear();
    }

    private void redrive(boolean allGroups) {
        var order = new RedriveOrder(null, 10, List.of(), null, "", allGroups);
        var report =
                DeadLetterOperations.redrive(
                        call,
                        LetterOwner.find(call, LocalCall.NAMES, "billing"),
                        order,
                        Allowance.unlimited());
        assertThat(report.json().redriven()).isEqualTo(1);
        call.client().settle();
    }

    @Test
    void onlyTheFailedGroupGetsTheRecordAndRecognisesIt() {
        redrive(false);
        redrive(false);
        assertThat(others).isEmpty();
        assertThat(call.client().admin().group("mailing").lag()).isZero();
        assertThat(billed).map(Message::redrives).containsExactly(0, 1, 2);
        assertThat(billed).map(Message::originalId).containsOnly(billed.getFirst().recordId());
        assertThat(call.said()).anyMatch(line -> line.contains("readers of default/orders"));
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
