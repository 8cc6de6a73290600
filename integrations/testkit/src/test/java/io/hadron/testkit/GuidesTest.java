package io.hadron.testkit;

import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.StageOutcome;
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
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the examples of the guides. */
@Timeout(60)
class GuidesTest {
    private interface Cards {
        String charge(String order, String idempotencyKey);
    }

    private interface Bank {
        int charge(String order, String id);
    }

    /** Returns the code blocks of a page that are in this language. */
    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?s)`{3}" + language + "\n(.*?)`{3}")
                .matcher(Files.readString(Path.of("../..", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Returns the first YAML block below a heading of a page, or of the further recipes. */
    static String recipe(String page, String heading) throws IOException {
        String text =
                Files.readString(Path.of("../..", page))
                        + Files.readString(Path.of("src/test/resources/further-recipes.txt"));
        return text.split("## " + heading + "\n")[1].split("`{3}yaml\n")[1].split("`{3}")[0];
    }

    @ParameterizedTest
    @CsvSource({
        "pipelines, GuidesTest",
        "retries, GuidesTest",
        "topics, GuidesTest",
        "workflows, WorkflowsGuideTest",
        "recipes, RecipesGuideTest"
    })
    void everyExampleIsInATest(String guide, String test) throws IOException {
        String source =
                Files.readString(Path.of("src/test/java/io/hadron/testkit", test + ".java"))
                        .replaceAll("\\s", "");
        assertThat(blocks("docs/guide/" + guide + ".md", "java"))
                .isNotEmpty()
                .allSatisfy(example -> assertThat(source).contains(example.replaceAll("\\s", "")));
    }

    @Test
    void aWorker() throws IOException {
        Cards cards = (order, _) -> "receipt for " + order;
        try (LocalHadron hadron = LocalHadron.start()) {
            hadron.applyYaml(blocks("docs/guide/pipelines.md", "yaml").getFirst());
            hadron.stage("shop/fulfil", "reserve")
                    .handle(_ -> StageOutcome.done().output("reserved", Event.record(null, "7a")));
            hadron.stage("shop/fulfil", "charge")
                    .maxInFlight(64)
                    .handle(task -> {
                        String receipt =
                                cards.charge(task.root().valueText(), task.idempotencyKey());
                        return StageOutcome.done()
                                .output("paid", Event.ofType("order.paid", receipt));
                    });

            hadron.publish("shop/orders", Event.ofType("order.created", "17"));
            assertThat(hadron.outputs("shop/payments"))
                    .extracting(Message::valueText)
                    .containsExactly("receipt for 17");
        }
    }

    @Test
    void theAnswersOfAConsumer() throws IOException {
        List<String> busyCalls = new CopyOnWriteArrayList<>();
        Bank bank =
                (order, id) ->
                        switch (order) {
                            case "refused" -> 402;
                            case "busy" -> busyCalls.add(id) && busyCalls.size() < 5 ? 429 : 200;
                            default -> throw new IllegalStateException("no answer");
                        };
        try (LocalHadron hadron = LocalHadron.start()) {
            hadron.applyYaml(blocks("docs/guide/retries.md", "yaml").getFirst());
            hadron.subscription("orders")
                    .group("billing")
                    .handle(delivery -> {
                        int status = bank.charge(delivery.valueText(), delivery.workId());
                        if (status == 429) {
                            return Outcome.later(Duration.ofSeconds(30));
                        }
                        return status == 402
                                ? Outcome.reject("the card was refused")
                                : Outcome.ack();
                    });

            for (String order : List.of("busy", "refused", "broken")) {
                hadron.publish("orders", Event.record(null, order));
            }
            hadron.advance(Duration.ofMinutes(5));
            assertThat(busyCalls).hasSize(5).containsOnly(busyCalls.getFirst());
            assertThat(hadron.deadLetters("billing"))
                    .map(letter -> letter.valueText() + " " + letter.header("hadron-dl-attempts"))
                    .containsExactly("refused 1", "broken 3");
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
}
