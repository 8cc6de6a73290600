package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.admin.GroupInfo;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupTypesTest extends LocalTest {
    private final List<String> got = new CopyOnWriteArrayList<>();

    private void group(String fields) {
        hadron.applyYaml("{kind: Group, metadata: {name: g}, spec: {stream: in, " + fields + "}}");
    }

    private void send(String... types) {
        try (Publisher publisher = hadron.publisher("in")) {
            for (String type : types) {
                var _ =
                        publisher.publishAsync(
                                type.isEmpty()
                                        ? Event.record("k", "")
                                        : Event.ofType(type, type).key("k"));
            }
        }
        hadron.settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "key"})
    void otherRecordsAreFinishedWithoutADelivery(String ordering) {
        group("types: [order.paid, 'refund.>'], ordering: " + ordering);
        hadron.subscription("in")
                .group("g")
                .handle(message -> {
                    got.add(message.valueText());
                    return Outcome.ack();
                });
        send("order.created", "order.paid", "", "refund.eu.done", "refund");
        assertThat(got).containsExactlyInAnyOrder("order.paid", "refund.eu.done");
        GroupInfo info = hadron.admin().group("g");
        assertThat(info.lag()).isZero();
        assertThat(info.partitions().getFirst().totals().skipped()).isZero();

        got.clear();
        group("types: [order.created], ordering: " + ordering);
        send("order.paid", "order.created");
        assertThat(got).as("a change applies to unread records").containsExactly("order.created");
    }

    @ParameterizedTest
    @ValueSource(strings = {"types: []", "types: ['a..b']", "types: ['>.a']"})
    void aListThatCannotMatchIsRefused(String fields) {
        assertThatThrownBy(() -> group(fields)).hasMessageContaining("types");
    }

    @Test
    void aCompactedStreamIsRefused() {
        assertThatThrownBy(() ->
                        hadron.applyYaml(
                                """
                                {kind: Stream, metadata: {name: table}, spec: {retention: {compact: true}}}
                                ---
                                {kind: Group, metadata: {name: g}, spec: {stream: table, types: [a]}}
                                """))
                .hasMessageContaining("compacted stream, in which a record of another type");
    }
}
