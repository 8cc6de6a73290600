package io.hadron.server.system;

import static io.hadron.server.system.RunningNode.AUDIT;
import static io.hadron.server.system.RunningNode.EVENTS;
import static io.hadron.server.system.RunningNode.METRICS;
import static io.hadron.server.system.RunningNode.document;
import static io.hadron.server.system.RunningNode.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One open node, whose system streams the first read creates. */
@Timeout(180)
class SystemStreamsTest {
    private static RunningNode node;
    private static List<?> beforeFirstUse;
    private static List<Message> firstEvents;
    private static List<String> firstAudit;
    private static List<String> firstMetrics;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        node = new RunningNode(data.resolve("node"), Map.of());
        node.apply("Stream", "orders", "");
        node.apply("Group", "billing", "stream: orders, start: first");
        node.apply("Pipeline", "ship", "input: orders, stages: [{name: pack}]");
        node.publish("orders");
        beforeFirstUse = node.client.admin().get("", "_hadron", "");
        firstEvents = node.records(EVENTS);
        firstAudit = node.values(AUDIT);
        firstMetrics = node.values(METRICS);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void theFirstReadCreatesTheStreamsAndShowsThePast() {
        assertThat(beforeFirstUse).isEmpty();
        assertThat(firstEvents)
                .map(Message::subject)
                .startsWith("Stream/default/orders", "Group/default/billing");
        assertThat(firstEvents.getFirst().type()).isEqualTo("io.hadron.object.create");
        assertThat(firstAudit.getFirst())
                .contains(
                        "\"caller\":\"anonymous\"",
                        "\"address\":\"127.0.0.1:",
                        "\"method\":\"APPLY\"",
                        "[\"Stream/default/orders\"]",
                        "\"result\":\"OK\"");
        assertThat(firstMetrics.getFirst())
                .contains("\"recordsIn\":1,", "Stream/default/orders")
                .doesNotContain("_hadron");
        // A sample leaves out the figures of a shard that answers late.
        soon(() ->
                assertThat(node.values(METRICS).toString())
                        .contains("Group/default/billing", "Pipeline/default/ship/pack"));
        assertThat(node.yaml("audit")).contains("90d", "1GiB");
    }

    @Test
    void changesFailuresAndReadersAreAudited() {
        node.client.admin().seek("billing", StartAt.latest());
        node.awaitAudit("GROUP_SEEK", "Group/default/billing", "'result':'OK'", "to latest");
        assertThatThrownBy(() ->
                node.client
                        .admin()
                        .delete(List.of(new ObjectRef("Stream", "default", "none")), true));
        node.awaitAudit("DELETE", "Stream/default/none", "'result':'UNKNOWN_OBJECT'");
        node.records("orders");
        node.awaitAudit("'type':'read'", "READ_OPEN", "Stream/default/orders");
        assertThat(node.values(AUDIT)).noneMatch(json -> json.contains("PRODUCE"));
    }

    @Test
    void aGroupConsumesTheAuditTrail() {
        node.client
                .admin()
                .apply(
                        document("Group", "export", "stream: audit, start: first")
                                .withNamespace("_hadron"));
        try (Consumer consumer = node.client.subscription(AUDIT).group("export").open()) {
            Delivery first = Objects.requireNonNull(consumer.poll(Duration.ofMinutes(1)));
            assertThat(first.type()).isEqualTo("io.hadron.audit.change");
        }
        node.client.admin().delete(List.of(new ObjectRef("Group", "_hadron", "export")), true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Stream   | audit | partitions: 2                     | only the retention
                    Stream   | audit | replicas: 2                       | only the retention
                    Stream   | audit | type: OutTable                    | only the retention
                    Stream   | audit | maxRecordSize: 1KiB               | only the retention
                    Stream   | mine  | partitions: 1                     | belongs to the broker
                    Group    | spy   | stream: events, deadLetter: audit | cannot have dead letters
                    Pipeline | spy   | input: audit, stages: [{name: a}] | belongs to the broker
                    """)
    void otherDocumentsAreRefused(String kind, String name, String spec, String cause) {
        assertThatThrownBy(() -> node.apply(kind, name + ", namespace: _hadron", spec))
                .hasMessageContaining(cause);
        assertThatThrownBy(() ->
                        node.client
                                .admin()
                                .apply(document(kind, name, spec).withNamespace("_hadron")))
                .hasMessageContaining(cause);
    }

    @Test
    void noClientWritesTrimsDeletesOrListsThem() {
        for (String name : List.of("events", "audit", "metrics")) {
            String stream = "_hadron/" + name;
            List<Runnable> attempts =
                    List.of(
                            () -> node.publish(stream),
                            () -> node.client.admin().trim(stream, 0, -1),
                            () ->
                                    node.client
                                            .admin()
                                            .delete(
                                                    List.of(
                                                            new ObjectRef(
                                                                    "Stream", "_hadron", name)),
                                                    true));
            attempts.forEach(attempt ->
                    assertThatThrownBy(attempt::run).hasMessageContaining("belongs to the broker"));
        }
        assertThat(node.client.admin().get("", "", "").toString()).doesNotContain("_hadron");
        assertThat(node.client.admin().metadata(List.of()).toString()).doesNotContain("_hadron");
    }

    @Test
    void neitherRetentionNorARestartRepeatsAnEventOrLosesAnAuditRecord() throws Exception {
        node.apply("Namespace", "expired", "");
        soon(() -> assertThat(node.namespacesIn(EVENTS)).contains("expired"));
        long expired = node.records(EVENTS).getLast().offset();
        node.client
                .admin()
                .apply(
                        document("Stream", "events, namespace: _hadron", "retention: {time: 1s}")
                                .withAllowDataLoss(List.of("Stream/" + EVENTS)));
        soon(() ->
                assertThat(node.client.admin().offsets(EVENTS, StartAt.first()).getFirst())
                        .matches(log ->
                                log.committedEnd() - log.lowMark() == 1
                                        && log.lowMark() > expired));
        node.apply("Stream", "quiet", "");
        node.records("quiet");
        node.records("quiet"); // merged, so only the stop writes it
        node.restart();
        long end = node.client.admin().offsets(EVENTS, StartAt.first()).getFirst().committedEnd();
        node.apply("Stream", "events, namespace: _hadron", "retention: {time: 30d}");
        node.apply("Namespace", "later", "");
        soon(() -> assertThat(node.namespacesIn(EVENTS)).containsExactly("later"));
        assertThat(node.records(EVENTS).getLast().offset()).isLessThanOrEqualTo(end + 2);
        soon(() ->
                assertThat(node.values(AUDIT))
                        .filteredOn(json -> json.contains("READ_OPEN") && json.contains("quiet"))
                        .hasSizeGreaterThanOrEqualTo(2));
        assertThat(node.namespacesIn(AUDIT)).doesNotContain("gap");
        assertThat(node.data().resolve("audit-queue.gz")).exists();
    }
}
