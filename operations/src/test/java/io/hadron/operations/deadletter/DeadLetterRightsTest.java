package io.hadron.operations.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import io.hadron.operations.data.Peek;
import io.hadron.testkit.LocalHadron;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DeadLetterRightsTest {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: orders}}
            ---
            {kind: Stream, metadata: {name: wages}}
            ---
            {kind: Stream, metadata: {name: dead}}
            ---
            {kind: Group, metadata: {name: billing}, spec: {stream: orders, deadLetter: dead}}
            ---
            kind: Role
            metadata: {name: reader}
            spec: {allow: [{namespace: default, view: [billing], consume: [dead, orders], groups: [redrive.billing]}]}
            ---
            {kind: Role, metadata: {name: onlooker}, spec: {allow: [{namespace: default, view: [billing, dead]}]}}
            ---
            {kind: Role, metadata: {name: writer}, spec: {allow: [{namespace: default, publish: [orders, wages]}]}}
            """;

    private record Limited(HadronClient client, Duration timeout, ZoneId zone, List<String> said)
            implements Call {
        Limited(HadronClient client) {
            this(client, Duration.ofMinutes(1), ZoneOffset.UTC, new ArrayList<>());
        }

        @Override
        public void say(String text) {
            said.add(text);
        }
    }

    @Test
    void aRedriveHasTheRightsOfItsCallerAndTrustsNoHeader() {
        try (LocalHadron hadron = LocalHadron.startSecured().applyYaml(DOCUMENTS);
                HadronClient viewer = hadron.connectAs("onlooker");
                HadronClient reader = hadron.connectAs("reader");
                HadronClient both = hadron.connectAs("reader", "writer")) {
            hadron.publish("dead", letterFrom("default/orders"));
            hadron.publish("dead", letterFrom("default/wages"));
            Limited looking = new Limited(viewer);
            assertThat(DeadLetterOperations.list(looking, "")).hasSize(1);
            assertThat(looking.said().toString()).contains("redrive is an upper bound");
            assertThatThrownBy(() ->
                            LetterOwner.find(looking, LocalCall.NAMES, "Pipeline/default/hidden"))
                    .hasMessageContaining("FORBIDDEN");

            assertThatThrownBy(() ->
                            reader.inTransaction(
                                    atomic -> atomic.publish("orders", LocalCall.record("a"))))
                    .isInstanceOfSatisfying(
                            HadronException.class,
                            e -> assertThat(FailureKind.of(e)).isEqualTo(FailureKind.FAILED));
            redrive(both);
            hadron.publish("dead", letterFrom("default/orders"));

            assertThatThrownBy(() -> redrive(reader))
                    .hasMessageContainingAll("right publish on Stream/default/orders", "FORBIDDEN");
            assertThat(new Peek(new Limited(hadron), "default/orders", null).newest(10)).hasSize(1);
            assertThat(hadron.outputs("wages")).isEmpty();
        }
    }

    private static void redrive(HadronClient client) {
        Call call = new Limited(client);
        DeadLetterOperations.redrive(
                call,
                LetterOwner.find(call, LocalCall.NAMES, "billing"),
                new RedriveOrder(null, 10, List.of(), null, "", false),
                Allowance.unlimited());
    }

    private static Event letterFrom(String stream) {
        return LocalCall.record("a")
                .header(DeadLetters.GROUP, "billing")
                .header(DeadLetters.STREAM, stream);
    }
}
