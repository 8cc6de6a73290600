package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.operations.Call;
import io.hadron.operations.LocalCall;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.testkit.LocalHadron;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The dead letters of a group without {@code deadLetter} come with its stream. */
class LettersBackupTest extends TwoSites {
    private static long redrive(Call site, int count) {
        return DeadLetterOperations.redrive(
                        site,
                        LetterOwner.find(site, LocalCall.NAMES, "billing"),
                        new RedriveOrder(null, count, List.of(), null, "", false),
                        Allowance.unlimited())
                .json()
                .redriven();
    }

    private static void awaitLetters(LocalHadron site, String... values) {
        await().atMost(WAIT)
                .untilAsserted(() -> {
                    assertThat(site.deadLetters("billing"))
                            .map(Message::valueText)
                            .containsExactlyInAnyOrder(values);
                    assertThat(site.admin().group("billing").lag()).isZero();
                });
    }

    @Test
    void aRestoreKnowsWhichLettersWereSentAndTakesNewOnes() throws Exception {
        old.applyYaml("{kind: Group, metadata: {name: billing}, spec: {stream: orders}}");
        source.publish("a");
        source.publish("b");
        try (var _ =
                old.subscription("orders").group("billing").handle(_ -> Outcome.reject("no"))) {
            awaitLetters(old, "a", "b");
        }
        assertThat(redrive(source, 1)).isOne();
        saveOnlyOrders();
        source.point();

        restore(ORDERS);

        assertThat(redrive(target, 10)).isOne();
        fresh.publish("orders", Event.record("c", "c"));
        try (var _ =
                fresh.subscription("orders").group("billing").handle(_ -> Outcome.reject("no"))) {
            awaitLetters(fresh, "a", "b", "a", "b", "c");
        }
    }
}
