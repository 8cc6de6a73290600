package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.StageTask;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the examples of the testkit's guide. */
@Timeout(120)
class TestingGuideTest {
    private final String documents = "src/test/resources/testing-guide.yaml";

    @Test
    void everyExampleIsInThisFile() throws IOException {
        String source =
                Files.readString(Path.of("src/test/java/io/hadron/testkit/TestingGuideTest.java"));
        String page = Files.readString(Path.of("../../docs/guide/testing.md"));
        assertThat(Pattern.compile("(?s)`{3}java(.*?)`{3}").matcher(page).results())
                .isNotEmpty()
                .allSatisfy(example ->
                        assertThat(source).containsIgnoringWhitespaces(example.group(1)));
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
    void aWait() {
        try (LocalHadron hadron = LocalHadron.start().apply(documents)) {
            hadron.publish("shop/orders", Event.ofType("order.held", "{}").key("17"));
            hadron.publish("shop/orders", Event.ofType("order.held", "{}").key("18"));
            hadron.publish("shop/orders", Event.ofType("order.approved", "{}").key("17"));
            hadron.advance(Duration.ofDays(2));

            assertThat(hadron.admin().pipelines().instances("shop/review", InstanceFilter.ALL))
                    .extracting(InstanceInfo::state)
                    .containsExactly("DONE", "PARKED");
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
