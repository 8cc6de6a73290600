package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Outcome;
import io.hadron.client.admin.Change;
import io.hadron.client.admin.ChangeSet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each edit of a group, while messages are postponed, in back-off, and unread. */
class GroupEditsTest extends LocalTest {
    private final List<String> done = new CopyOnWriteArrayList<>();
    private volatile boolean open;

    private void group(String fields) {
        hadron.applyYaml(document(fields));
    }

    private static String document(String fields) {
        return "{kind: Group, metadata: {name: g}, spec: {stream: in, " + fields + "}}";
    }

    private AutoCloseable worker() {
        return hadron.subscription("in")
                .group("g")
                .handle(message -> {
                    if (open) {
                        done.add(message.valueText());
                        return Outcome.ack();
                    }
                    return message.valueText().equals("failed")
                            ? Outcome.retryLater(Duration.ofHours(1))
                            : Outcome.later(Duration.ofMinutes(1));
                });
    }

    private void order(String value) {
        hadron.publish("in", Event.ofType("order.paid", value).key(value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    deadLetter: letters                      | deadLetter: letters, types: [order.paid]
                    deadLetter: letters, types: [order.paid] | deadLetter: letters
                    deadLetter: letters                      | deadLetter: letters, maxDeliveries: 2
                    deadLetter: letters                      | deadLetter: letters, maxInFlight: 1
                    deadLetter: letters                      | deadLetter: letters, maxOutstanding: 1
                    deadLetter: letters                      | deadLetter: letters, ackTimeout: 1s
                    deadLetter: letters                      | deadLetter: letters, laterWithin: 1h
                    deadLetter: letters                      | deadLetter: letters, commitWithin: 0s
                    deadLetter: letters                      | deadLetter: letters, backoff: {from: 1h, to: 1h}
                    deadLetter: letters                      | deadLetter: out
                    deadLetter: letters                      | maxInFlight: 10
                    maxInFlight: 10                          | deadLetter: letters, maxDeliveries: 2
                    ordering: key, deadLetter: letters       | ordering: key, deadLetter: letters, onFailure: skip
                    """)
    void everyMessageIsHandledOnceAndNoneIsGivenUp(String before, String after) throws Exception {
        group(before);
        try (var _ = worker()) {
            order("postponed");
            order("failed");
            hadron.advance(Duration.ofMinutes(10));
            hadron.admin()
                    .apply(
                            ChangeSet.of("f", document(after))
                                    .withAllowDataLoss(List.of("Group/default/g")));
            hadron.advance(Duration.ofMinutes(10));
        }
        order("unread");
        open = true;
        try (var _ = worker()) {
            hadron.advance(Duration.ofHours(2));
        }

        assertThat(done).containsExactlyInAnyOrder("postponed", "failed", "unread");
        assertThat(values("letters")).isEmpty();
        assertThat(values("out")).isEmpty();
    }

    private List<Change> plan(String fields) {
        return hadron.admin().plan(ChangeSet.of("f", document(fields))).changes().stream()
                .filter(change -> !change.fields().isEmpty())
                .toList();
    }

    @Test
    void commitWithinIsStoredAndBounded() {
        group("commitWithin: 0s");
        assertThat(plan("commitWithin: 0s")).isEmpty();
        assertThat(plan("commitWithin: 1m")).hasSize(1);
        assertThatThrownBy(() -> group("commitWithin: 61s")).hasMessageContaining("0s to 1m");
    }

    @Test
    void commitWithinIsNamedAsIdleInAnOrderedGroup() {
        group("maxInFlight: 10");
        assertThat(plan("maxInFlight: 1, commitWithin: 5s"))
                .flatMap(Change::warnings)
                .anyMatch(warning -> warning.startsWith("commitWithin has no effect"));
    }
}
