package io.hadron.system.commands;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.cli.CliRun;
import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.server.fixture.InProcessBroker;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Age deletes no unfinished work, and whoever holds a stream is named, with a way out. */
@Tag("e2e")
class HeldRecordsTest {
    private static final String A_SECOND = "retention: {time: 1s}";

    @AutoClose private static InProcessNode node;

    @BeforeAll
    static void start() {
        node = new InProcessNode("storage.retentionInterval=100ms");
    }

    @Test
    void aPostponedMessageAndTheOrderOfAPausedPipelineOutliveTheirTime() {
        var admin = node.client().admin();
        node.apply("Stream", "orders", A_SECOND);
        node.apply("Group", "billing", "stream: orders");
        node.apply("Pipeline", "checkout", "input: orders, stages: [{name: charge}]");
        admin.pipelines().pause("checkout");
        long offset = publish("orders", "30 EUR");
        try (Consumer consumer = node.client().subscription("orders").group("billing").open()) {
            Objects.requireNonNull(consumer.poll(PATIENCE)).later(Duration.ofSeconds(2));
            assertThat(finding("held-records", "Group/default/billing").get("text").asText())
                    .contains("1 record of default/orders");
            assertThat(ok("describe Stream/default/orders").err())
                    .contains("group default/billing holds", "pipeline default/checkout holds");

            Delivery again = Objects.requireNonNull(consumer.poll(PATIENCE));
            assertThat(again.valueText()).isEqualTo("30 EUR");
            again.ackAndWait();
        }
        until(() -> !get("/metrics").contains("Group/default/billing"));
        assertThat(finding("held-records", "Pipeline/default/checkout").get("severity").asText())
                .isEqualTo("warning");
        admin.pipelines().resume("checkout");

        until(() -> first("orders") > offset);
        assertThat(admin.pipelines().describe("checkout").instances().open()).isEqualTo(1);
    }

    @Test
    void anAbandonedGroupIsReportedAndTheAdviceReleasesItsStream() throws IOException {
        node.apply("Stream", "clicks", A_SECOND);
        node.apply("Group", "forgotten", "stream: clicks");
        long offset = publish("clicks", "v");

        assertThat(finding("held-records", "Group/default/forgotten").get("count").asLong())
                .isEqualTo(1);
        assertThat(first("clicks")).isLessThanOrEqualTo(offset);
        String advice = ok("group describe forgotten").err();
        assertThat(get("/metrics"))
                .contains(
                        "hadron_retention_held_records{holder=\"Group/default/forgotten\",namespace=\"default\",stream=\"clicks\"} 1");

        ok(advice.replaceAll("(?s).* hadron (group seek [^,]+),.*", "$1"));
        until(() -> first("clicks") > offset);

        long second = publish("clicks", "v");
        node.client().admin().delete(List.of(new ObjectRef("Group", "default", "forgotten")), true);
        until(() -> first("clicks") > second);

        node.apply("Group", "lossy", "stream: clicks");
        long third = publish("clicks", "v");
        node.client()
                .admin()
                .apply(
                        InProcessBroker.document(
                                        "Stream",
                                        "clicks",
                                        "retention: {time: 1s, unfinished: delete}")
                                .withAllowDataLoss(List.of("Stream/default/clicks")));
        until(() -> first("clicks") > third && !get("/metrics").contains("Group/default/lossy"));
    }

    @Test
    void aDeadLetterOutlivesItsTimeUntilItsOwnerRedrivesOrPurgesIt() {
        node.apply("Stream", "claims", "");
        node.apply("Stream", "dead", A_SECOND);
        for (String group : List.of("payout", "audit", "healthy")) {
            node.apply("Group", group, "stream: claims, deadLetter: dead");
        }
        node.apply("Pipeline", "review", "input: claims, deadLetter: dead, stages: [{name: a}]");
        publish("claims", "30 EUR");
        ok("group next payout --reject no");
        assertThat(finding("held-records", "Group/default/payout").get("text").asText())
                .contains("default/dead");
        ok("group next audit --reject no");
        finding("held-records", "Group/default/audit");
        try (var _ = node.client().stage("review", "a").handle(_ -> StageOutcome.reject("no"))) {
            finding("held-records", "Pipeline/default/review");
        }

        ok("dlq purge audit --yes");
        ok("dlq redrive payout");
        assertThat(ok("group next payout --ack").out()).contains("30 EUR");
        until(() -> records("dead") == 1);
        assertThat(ok("describe Stream/default/dead").err())
                .contains("hadron dlq redrive Pipeline/default/review")
                .doesNotContain("healthy");

        ok("dlq redrive Pipeline/default/review");
        until(() -> records("dead") == 0);
    }

    @Test
    void aSinkWithoutAWorkerKeepsItsRecordsAndIsNamed() {
        node.apply("Stream", "prices", A_SECOND);
        node.apply("Account", "crm", "endpoint: 'https://crm.invalid'");
        node.apply("Connector", "hook", "sink: webhook, input: prices, account: crm");
        long offset = publish("prices", "4.20");
        assertThat(finding("held-records", "Connector/default/hook").get("text").asText())
                .contains("default/prices");
        assertThat(first("prices")).isLessThanOrEqualTo(offset);
    }

    @Test
    void sizeDeletesUnreadRecordsAndThatIsCritical() throws IOException {
        node.apply("Stream", "scans", "retention: {size: 1MiB}");
        node.apply("Pipeline", "archive", "input: scans, stages: [{name: store}]");
        node.client().admin().pipelines().pause("archive");
        byte[] value = new byte[400_000];
        new Random(1).nextBytes(value);
        try (Publisher publisher = node.client().publisher("scans")) {
            for (int i = 0; i < 4; i++) {
                publisher.publish(Event.record((byte[]) null, value));
            }
        }

        JsonNode lost = finding("lost-records", "Pipeline/default/archive");

        assertThat(lost.get("severity").asText()).isEqualTo("critical");
        assertThat(lost.get("text").asText()).contains("retention.size of default/scans");
        assertThat(get("/metrics"))
                .containsPattern("hadron_retention_lost_records\\{.*archive.*} [1-9]");
    }

    @Test
    void aDelayBeyondTheRetentionNeedsAHolder() {
        node.apply("Stream", "reminders", "retention: {time: 1h}");
        Event event = Event.record("k", "v").deliverAfter(Duration.ofDays(1));
        try (Publisher publisher = node.client().publisher("reminders")) {
            assertThatThrownBy(() -> publisher.publish(event))
                    .hasMessageContaining("retention may delete it");

            node.apply("Group", "mails", "stream: reminders");

            // The open publisher hears of the group.
            patiently()
                    .ignoreExceptionsInstanceOf(HadronException.class)
                    .until(() -> publisher.publish(event).offset() >= 0);
        }
    }

    private static long publish(String stream, String value) {
        try (Publisher publisher = node.client().publisher(stream)) {
            return publisher.publish(Event.record("k", value)).offset();
        }
    }

    private static long first(String stream) {
        return node.client().admin().offsets(stream, StartAt.first()).getFirst().lowMark();
    }

    private static long records(String stream) {
        return node.client().admin().offsets(stream, StartAt.first()).getFirst().records();
    }

    private static JsonNode finding(String kind, String object) {
        return patiently()
                .until(
                        () ->
                                new ObjectMapper()
                                        .readTree(get("/api/v1/findings"))
                                        .valueStream()
                                        .filter(each -> each.get("kind").asText().equals(kind))
                                        .filter(each -> each.get("object").asText().equals(object))
                                        .toList(),
                        found -> !found.isEmpty())
                .getFirst();
    }

    private static CliRun ok(String line) {
        CliRun run = CliRun.at(node.url()).run(line.split(" "));
        assertThat(run.code()).as("%s: %s", line, run.err()).isZero();
        return run;
    }

    private static String get(String path) throws IOException {
        try (InputStream page = URI.create(node.base() + path).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
