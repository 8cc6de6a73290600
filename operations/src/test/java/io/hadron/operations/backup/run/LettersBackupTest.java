package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.operations.Call;
import io.hadron.operations.LocalCall;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.format.SavedProgress;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.testkit.LocalHadron;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The dead letters of a group without {@code deadLetter} come with its stream. */
@Timeout(120)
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
    void aMessageThatIsGivenUpDuringABackupIsEitherALetterOrUnfinished() throws Exception {
        old.applyYaml("{kind: Group, metadata: {name: billing}, spec: {stream: orders}}");
        saveOnlyOrders();
        List<Long> offsets = publishOrders(1_000);
        try (var _ =
                old.subscription("orders").group("billing").handle(_ -> Outcome.reject("no"))) {
            await().atMost(WAIT).until(() -> !old.admin().group("billing").deadLetter().isEmpty());
            for (int letters = 0; letters < offsets.size(); ) {
                Manifest point = source.point();
                letters = source.keys(point).size() - offsets.size();
                SavedProgress saved =
                        source.contents(point).progress().stream()
                                .filter(progress -> progress.name().equals("billing"))
                                .findFirst()
                                .orElseThrow();
                long finished =
                        offsets.stream()
                                .filter(at -> at < saved.head() && !saved.unfinished().contains(at))
                                .count();
                assertThat(finished).isEqualTo(letters);
            }
        }
    }

    private List<Long> publishOrders(int count) {
        try (Publisher publisher = source.client().publisher("orders")) {
            List<CompletableFuture<Receipt>> receipts =
                    IntStream.range(0, count)
                            .mapToObj(i -> publisher.publishAsync(Event.record("k" + i, "v")))
                            .toList();
            return receipts.stream().map(receipt -> receipt.join().offset()).toList();
        }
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
