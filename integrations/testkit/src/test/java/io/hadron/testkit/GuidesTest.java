package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the examples of the guides and the pipeline of the README. */
@Timeout(60)
class GuidesTest {
    private final String documents = "../../examples/orders/fulfil.yaml";

    private interface Cards {
        String charge(String order, String idempotencyKey);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pipelines", "topics", "testing"})
    void everyExampleIsInThisFile(String guide) throws IOException {
        String source =
                Files.readString(Path.of("src/test/java/io/hadron/testkit/GuidesTest.java"))
                        .replaceAll("\\s", "");
        String page = Files.readString(Path.of("../../docs/guide/" + guide + ".md"));
        assertThat(Pattern.compile("(?s)`{3}java(.*?)`{3}").matcher(page).results())
                .isNotEmpty()
                .allSatisfy(example ->
                        assertThat(source).contains(example.group(1).replaceAll("\\s", "")));
    }

    @Test
    void thePipelineOfTheReadme() throws IOException {
        String readme = Files.readString(Path.of("../../README.md"));
        String pipeline =
                Pattern.compile("(?s)`{3}yaml(.*?)`{3}")
                        .matcher(readme)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        List<String> shipped = new CopyOnWriteArrayList<>();
        try (LocalHadron hadron = LocalHadron.start()) {
            for (String stream : List.of("orders", "stock", "payments")) {
                hadron.applyYaml("{kind: Stream, metadata: {name: " + stream + "}}");
            }
            hadron.applyYaml(pipeline);
            hadron.stage("fulfil", "reserve")
                    .handle(_ -> StageOutcome.done().output("reserved", Event.record(null, "7a")));
            hadron.stage("fulfil", "charge")
                    .handle(_ -> StageOutcome.done().output("paid", Event.record(null, "49")));
            hadron.stage("fulfil", "ship")
                    .handle(task -> {
                        shipped.add(task.input("reserve.reserved").valueText());
                        shipped.add(task.input("charge.paid").valueText());
                        return StageOutcome.done();
                    });

            hadron.publish("orders", Event.ofType("order.created", "17"));
            assertThat(shipped).containsExactly("7a", "49");
        }
    }

    @Test
    void aWorker() {
        Cards cards = (order, _) -> "receipt for " + order;
        try (LocalHadron hadron = LocalHadron.start().apply(documents)) {
            hadron.stage("shop/fulfil", "reserve")
                    .handle(_ -> StageOutcome.done().output("reserved", Event.record(null, "7a")));
            hadron.stage("shop/fulfil", "charge")
                    .maxInFlight(64)
                    .handle(task -> {
                        String receipt =
                                cards.charge(task.root().valueText(), task.idempotencyKey());
                        return StageOutcome.done()
                                .output("paid", Event.ofType("order.paid", receipt))
                                .notice("orders.paid", receipt);
                    });

            hadron.publish("shop/orders", Event.ofType("order.created", "17"));
            assertThat(hadron.outputs("shop/payments"))
                    .extracting(Message::valueText)
                    .containsExactly("receipt for 17");
        }
    }

    @Test
    void topics() {
        List<String> screen = new CopyOnWriteArrayList<>();
        try (LocalHadron hadron = LocalHadron.start()) {
            Topics topics = hadron.topics();
            topics.subscribe("orders.*", message -> screen.add(message.valueText()));
            topics.publish("orders.paid", Event.record(null, "order 17"));

            topics.respond(
                    "prices", request -> Event.record(null, "49 for " + request.valueText()));
            String price = topics.request("prices", Event.record(null, "seat 7a")).valueText();

            assertThat(price).isEqualTo("49 for seat 7a");
            await().until(() -> screen.contains("order 17"));
        }
    }

    @Test
    void aSampleTask() {
        Event order = Event.ofType("order.created", "17");
        StageTask task = StageTask.of(order).input("charge.paid", Event.record(null, "receipt 1"));

        assertThat(task.input("charge.paid").valueText()).isEqualTo("receipt 1");
    }

    @Test
    void aRetryAfterADay() {
        try (LocalHadron hadron = LocalHadron.start().apply(documents)) {
            hadron.stage("shop/fulfil", "reserve")
                    .handle(task ->
                            task.attempt() == 1
                                    ? StageOutcome.retryLater(Duration.ofHours(24))
                                    : StageOutcome.done()
                                            .output("reserved", Event.record(null, "7a")));

            hadron.publish("shop/orders", Event.ofType("order.created", "{}"));
            assertThat(hadron.outputs("shop/stock")).isEmpty();

            hadron.advance(Duration.ofHours(24));
            assertThat(hadron.outputs("shop/stock")).hasSize(1);
        }
    }

    @Test
    void aRole() {
        String roles =
                "{kind: Role, metadata: {name: checkout}, spec: {allow: [{namespace: shop, publish: [orders]}]}}";
        try (LocalHadron hadron = LocalHadron.startSecured().apply(documents).applyYaml(roles);
                HadronClient checkout = hadron.connectAs("checkout")) {
            checkout.publisher("shop/orders").publish(Event.record(null, "17"));
            assertThatThrownBy(() -> checkout.reader("shop/payments").open())
                    .isInstanceOf(HadronException.Unauthorized.class);
        }
    }
}
