package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on consumer groups and dead letters. */
@Tag("e2e")
@Tag("slow")
class GroupTest {
    private static final TestNode NODE = TestNode.shared();

    private static void group(String namespace, String more) {
        NODE.apply(
                "kind: Group\nmetadata: {namespace: "
                        + namespace
                        + ", name: billing}\nspec: {stream: orders"
                        + more
                        + "}\n");
    }

    @Test
    void groupsHaveStableFields() {
        String namespace = NODE.namespaceWithOrders();
        group(namespace, "");
        JsonNode row = NODE.run("group", "list", "-n", namespace).json().path(0);
        assertThat(CliRun.fields(row))
                .containsExactly(
                        "namespace",
                        "name",
                        "stream",
                        "paused",
                        "mirror",
                        "deadLetter",
                        "partitions",
                        "members",
                        "outstanding",
                        "inFlight",
                        "waiting",
                        "deadLettering",
                        "undecided",
                        "locked",
                        "delayed",
                        "behindKey",
                        "lag",
                        "lagMs",
                        "complete",
                        "unanswered");
        JsonNode group = NODE.run("group", "describe", namespace + "/billing").json();
        assertThat(group.path("partitions")).hasSize(3);
        assertThat(CliRun.fields(group.path("partitions").path(0)))
                .containsExactly(
                        "partition",
                        "head",
                        "committedEnd",
                        "lowMark",
                        "oldestOutstanding",
                        "outstanding",
                        "inFlight",
                        "waiting",
                        "deadLettering",
                        "undecided",
                        "locked",
                        "delayed",
                        "behindKey",
                        "deadLetterProblem",
                        "lag",
                        "lagMs",
                        "acked",
                        "redelivered",
                        "deadLettered",
                        "rejected",
                        "skipped",
                        "unmatched",
                        "postponed",
                        "epoch",
                        "term",
                        "transactions",
                        "blockedKeys",
                        "members");
    }

    @Test
    void pausedGroupsGetNothingAndSeekGoesBack() {
        String namespace = NODE.namespaceWithOrders();
        String stream = namespace + "/orders";
        String name = namespace + "/billing";
        group(namespace, "");
        NODE.run("pub", stream, "1", "2", "3");
        assertThat(NODE.run("group", "pause", name).json().path("paused").asBoolean()).isTrue();
        CliRun paused =
                NODE.run("sub", stream, "-g", "billing", "--count", "1", "--timeout", "500ms");
        assertThat(paused.code()).isEqualTo(5);
        assertThat(NODE.run("group", "resume", name).json().path("paused").asBoolean()).isFalse();
        assertThat(consume(stream)).hasSize(3);
        CliRun seek = NODE.run("group", "seek", name, "--to", "first");
        assertThat(seek.code()).as(seek.err()).isZero();
        assertThat(consume(stream)).hasSize(3);
        assertThat(NODE.run("group", "seek", name, "--to", "latest").code()).isZero();
        assertThat(NODE.run("group", "describe", name).json().path("lag").asInt()).isZero();
        assertThat(NODE.run("group", "seek", name, "--to", "first", "-p", "9").code()).isEqualTo(3);
        assertThat(NODE.run("group", "delete", name).code()).isZero();
        assertThat(NODE.run("group", "describe", name).code()).isEqualTo(3);
    }

    @Test
    void aGroupThatWaitsForAConsumerSaysSo() {
        String namespace = NODE.namespaceWithOrders();
        String name = namespace + "/billing";
        group(namespace, "");
        String[] describe = {"group", "describe", name, "-o", "table"};
        assertThat(NODE.run(describe).out()).contains("lag: 0").doesNotContain("no consumer");

        JsonNode receipt = NODE.run("pub", namespace + "/orders", "1").lines().getFirst();

        assertThat(NODE.run(describe).out()).contains("; no consumer is connected");
        String place =
                "%s/orders/%s/%s"
                        .formatted(namespace, receipt.path("partition"), receipt.path("offset"));
        assertThat(NODE.run("explain", place, "--group", "billing").out())
                .contains("; no consumer is connected");
    }

    private static List<JsonNode> consume(String stream) {
        CliRun run = NODE.run("sub", stream, "-g", "billing", "--count", "3", "--timeout", "30s");
        assertThat(run.code()).as(run.err()).isZero();
        return run.lines();
    }

    @Test
    void unknownNamesGetANearOne() {
        String namespace = NODE.namespaceWithOrders();
        group(namespace, "");
        CliRun stream = NODE.run("pub", namespace + "/ordres", "x");
        assertThat(stream.code()).isEqualTo(3);
        assertThat(stream.err()).contains("Did you mean orders?").contains("UNKNOWN_STREAM");
        CliRun group = NODE.run("group", "describe", namespace + "/biling");
        assertThat(group.code()).isEqualTo(3);
        assertThat(group.err()).contains("Did you mean billing?");
        CliRun elsewhere = NODE.run("peek", "nowhere-at-all/orders");
        assertThat(elsewhere.code()).isEqualTo(3);
        assertThat(elsewhere.err()).contains("There is no namespace nowhere-at-all.");
        CliRun object = NODE.run("get", "Stream/" + namespace + "/oders");
        assertThat(object.code()).isEqualTo(3);
        assertThat(object.err()).contains("Did you mean orders?");
        CliRun member = NODE.run("sub", namespace + "/orders", "-g", "biling", "--count", "1");
        assertThat(member.code()).isEqualTo(3);
        assertThat(member.err()).contains("Did you mean billing?");
    }

    @Test
    void explainSaysWhereAMessageIs() {
        String namespace = NODE.namespaceWithOrders();
        group(namespace, "");
        JsonNode receipt = NODE.run("pub", namespace + "/orders", "x").json();
        String place =
                namespace
                        + "/orders/"
                        + receipt.path("partition").asText()
                        + "/"
                        + receipt.path("offset").asText();
        CliRun run = NODE.run("explain", place, "-g", "billing");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(CliRun.fields(run.json()))
                .containsExactly("stream", "partition", "offset", "group", "reason", "text");
    }

    @Test
    void deadLettersAreShownSentBackOnceAndPurged() {
        String namespace = NODE.namespaceWithOrders();
        NODE.apply(TestNode.stream(namespace, "dead", 1));
        group(namespace, ", deadLetter: dead");
        String stream = namespace + "/orders";
        String name = namespace + "/billing";
        NODE.run("pub", stream, "good", "bad", "-k", "k", "-H", "h=v");
        rejectTheBadOne(stream);
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> NODE.run("dlq", "show", name).lines().size() == 1);
        JsonNode letter = NODE.run("dlq", "show", name).lines().getFirst();
        assertThat(CliRun.fields(letter))
                .containsExactly(
                        "stream",
                        "partition",
                        "offset",
                        "timestamp",
                        "origin",
                        "attempts",
                        "cause",
                        "reason",
                        "key",
                        "value",
                        "headers",
                        "letter",
                        "state");
        assertThat(letter.path("value").asText()).isEqualTo("bad");
        assertThat(letter.path("reason").asText()).isEqualTo("it is bad");
        assertThat(letter.path("origin").path("stream").asText()).isEqualTo(stream);
        assertThat(CliRun.fields(letter.path("headers"))).containsExactly("h");
        assertThat(NODE.run("dlq", "list", "-n", namespace).json().path(0).path("records").asInt())
                .isEqualTo(1);

        CliRun redrive = NODE.run("dlq", "redrive", name);
        assertThat(redrive.code()).as(redrive.err()).isZero();
        assertThat(redrive.json().path("redriven").asInt()).isEqualTo(1);
        assertThat(NODE.run("dlq", "redrive", name).json().path("redriven").asInt()).isZero();
        List<JsonNode> records = NODE.run("peek", stream).lines();
        assertThat(records)
                .extracting(node -> node.path("value").asText())
                .containsExactly("good", "bad", "bad");
        assertThat(CliRun.fields(records.getLast().path("headers")))
                .containsExactly(
                        "h",
                        "hadron-original-id",
                        "hadron-redrives",
                        "hadron-redriven-sum",
                        "hadron-redriven-for",
                        "hadron-redriven-from",
                        "hadron-work");
        assertThat(records.getLast().path("addressee").asText()).isEqualTo("Group/billing");
        assertThat(records.getLast().path("workId")).isEqualTo(records.get(1).path("workId"));

        assertThat(records.getLast().path("redrives").asInt()).isEqualTo(1);
        assertThat(records.getLast().path("originalId")).isEqualTo(records.get(1).path("recordId"));

        assertThat(NODE.run("dlq", "purge", name).code()).isEqualTo(2);
        assertThat(NODE.run("dlq", "purge", name, "--yes").json().path("purged").asInt())
                .isEqualTo(1);
        assertThat(NODE.run("dlq", "show", name).out()).isEmpty();
    }

    @Test
    void aRedriveKeepsWhatItCanNotRestoreAndSendsTheRestOnce() {
        String namespace = NODE.namespaceWithOrders();
        NODE.apply("kind: Stream\nmetadata: {namespace: " + namespace + ", name: letters}\n---\n");
        group(namespace, ", deadLetter: letters");
        String letters = namespace + "/letters";
        try (HadronClient client = NODE.client();
                Publisher publisher = client.publisher(letters)) {
            Event lost = letter(namespace + "/orders", null).header("hadron-dl-lost", "retention");
            publisher.publish(lost);
            publisher.publish(letter(namespace + "/orders", "one"));
            publisher.publish(letter(namespace + "/deleted", "two"));
            publisher.publish(letter(namespace + "/orders", "three"));
        }
        String name = namespace + "/billing";
        for (int run = 0; run < 2; run++) {
            CliRun redrive = NODE.run("dlq", "redrive", name);
            assertThat(redrive.code()).as(redrive.err()).isEqualTo(1);
            assertThat(redrive.json().path("redriven").asInt()).isEqualTo(run == 0 ? 2 : 0);
            assertThat(redrive.json().path("kept").asInt()).isEqualTo(2);
            assertThat(redrive.err()).contains("not contain the whole record").contains("/deleted");
        }
        assertThat(NODE.run("peek", namespace + "/orders").lines())
                .extracting(node -> node.path("value").asText())
                .containsExactlyInAnyOrder("one", "three");
        assertThat(NODE.run("group", "list", "-n", namespace).json())
                .extracting(row -> row.path("name").asText() + " " + row.path("lag"))
                .containsExactlyInAnyOrder("billing 2", "redrive.billing 0");
        CliRun elsewhere = NODE.run("dlq", "redrive", name, "--to", namespace + "/orders");
        assertThat(elsewhere.json().path("redriven").asInt()).isEqualTo(1);
        assertThat(elsewhere.json().path("kept").asInt()).isEqualTo(1);
    }

    @Test
    void aRedriveThatWasInterruptedSendsNothingTwice() {
        String namespace = NODE.namespaceWithOrders();
        NODE.apply("kind: Stream\nmetadata: {namespace: " + namespace + ", name: letters}\n---\n");
        group(namespace, ", deadLetter: letters");
        String letters = namespace + "/letters";
        String orders = namespace + "/orders";
        try (HadronClient client = NODE.client();
                Publisher publisher = client.publisher(letters);
                Publisher back = client.publisher(orders)) {
            publisher.publish(letter(orders, "one"));
            publisher.publish(letter(orders, "two"));
            // An earlier redrive sent the first letter, but was killed before it acked it.
            try (Consumer redrive =
                    client.subscription(letters).group("redrive.billing").createGroup().open()) {
                Delivery first = redrive.poll(Duration.ofSeconds(30));
                assertThat(first).isNotNull();
                back.publish(
                        Event.record(first.key(), first.value())
                                .header("hadron-redriven-from", letters + "/0/" + first.offset()));
            }
        }
        assertThat(
                        NODE.run("dlq", "redrive", namespace + "/billing")
                                .json()
                                .path("redriven")
                                .asInt())
                .isEqualTo(1);
        assertThat(NODE.run("peek", orders).lines())
                .extracting(node -> node.path("value").asText())
                .containsExactlyInAnyOrder("one", "two");
    }

    private static Event letter(String stream, @Nullable String value) {
        return Event.record(null, value)
                .header("hadron-dl-stream", stream)
                .header("hadron-dl-partition", "0")
                .header("hadron-dl-offset", "7")
                .header("hadron-dl-group", "billing");
    }

    private static void rejectTheBadOne(String stream) {
        try (HadronClient client = NODE.client();
                Consumer consumer = client.subscription(stream).group("billing").open()) {
            int left = 2;
            while (left > 0) {
                DeliveryBatch batch = consumer.pollBatch(left, Duration.ofSeconds(5));
                for (Delivery delivery : batch) {
                    if ("bad".equals(delivery.valueText())) {
                        delivery.reject("it is bad");
                    } else {
                        delivery.ackAndWait();
                    }
                }
                left -= batch.size();
            }
        }
    }

    @Test
    void aGroupKeepsWhatItRejectsUntilItIsSentBack() {
        String namespace = NODE.namespaceWithOrders();
        String name = namespace + "/billing";
        group(namespace, "");
        NODE.run("pub", namespace + "/orders", "30 EUR");
        assertThat(NODE.run("group", "next", name, "--reject", "no card").err())
                .contains("hadron dlq show");
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> NODE.run("dlq", "show", name).out().contains("no card"));
        assertThat(NODE.run("dlq", "redrive", name).json().path("redriven").asInt()).isOne();
        assertThat(NODE.run("group", "next", name, "--ack").out()).contains("30 EUR");
    }

    @Test
    void aGroupWithoutDeadLettersSaysSo() {
        String namespace = NODE.namespaceWithOrders();
        group(namespace, ", deadLetter: none");
        CliRun run = NODE.run("dlq", "show", namespace + "/billing");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("has no dead-letter stream").contains("deadLetter:");
    }

    /** The group must start at the exact record, not at the first record of its batch. */
    @Test
    void aStartWithinABatchIsExact() {
        String namespace = NODE.namespace();
        NODE.apply(TestNode.stream(namespace, "orders", 1));
        String stream = namespace + "/orders";
        String lines =
                IntStream.range(0, 500)
                        .mapToObj(i ->
                                "{\"value\":"
                                        + i
                                        + ",\"timestamp\":"
                                        + (1_700_000_000_000L + i)
                                        + "}")
                        .collect(Collectors.joining("\n"));
        CliRun pub = NODE.runWith(lines, "pub", stream, "--ndjson");
        assertThat(pub.code()).as(pub.err()).isZero();
        for (int i : new int[] {77, 333}) {
            String offset = pub.lines().get(i).path("offset").asText();
            String time = "@" + (1_700_000_000_000L + i);
            int number = 0;
            for (String from : new String[] {offset, time}) {
                String group = "g-" + i + "-" + number++;
                CliRun member =
                        NODE.run(
                                "sub",
                                stream,
                                "-g",
                                group,
                                "--create",
                                "--from",
                                from,
                                "--count",
                                "1",
                                "--timeout",
                                "60s");
                assertThat(value(member)).as(from).isEqualTo(i);
                assertThat(value(NODE.run("peek", stream, "--from", from))).as(from).isEqualTo(i);
                CliRun reader =
                        NODE.run("sub", stream, "--from", from, "--count", "1", "--timeout", "60s");
                assertThat(value(reader)).as(from).isEqualTo(i);
                CliRun seek = NODE.run("group", "seek", namespace + "/" + group, "--to", from);
                assertThat(seek.code()).as(seek.err()).isZero();
                CliRun again =
                        NODE.run("sub", stream, "-g", group, "--count", "1", "--timeout", "60s");
                assertThat(value(again)).as(from).isEqualTo(i);
            }
        }
    }

    private static int value(CliRun run) {
        assertThat(run.lines()).as(run.err()).isNotEmpty();
        return run.lines().getFirst().path("value").asInt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRetentionTimeOfADeadLetterStartsWhenItIsMade(boolean deletesByAge) {
        String namespace = NODE.namespaceWithOrders();
        NODE.apply(
                "{kind: Stream, metadata: {namespace: %s, name: dead}, spec: {%s}}"
                        .formatted(namespace, deletesByAge ? "retention: {time: 1h}" : ""));
        group(namespace, ", deadLetter: dead");
        long begun = System.currentTimeMillis();
        long old = begun - Duration.ofDays(1).toMillis();
        try (HadronClient client = NODE.client();
                Publisher publisher = client.publisher(namespace + "/orders")) {
            publisher.publish(Event.record("k", "good"));
            publisher.publish(Event.record("k", "bad").timestamp(old));
        }
        rejectTheBadOne(namespace + "/orders");
        JsonNode letter =
                Awaitility.await()
                        .atMost(Duration.ofSeconds(60))
                        .until(
                                () -> NODE.run("dlq", "show", namespace + "/billing").lines(),
                                letters -> !letters.isEmpty())
                        .getFirst();
        assertThat(letter.path("origin").path("timestamp").asLong()).isEqualTo(old);
        assertThat(letter.path("headers")).isEmpty();
        if (deletesByAge) {
            assertThat(letter.path("timestamp").asLong()).isGreaterThanOrEqualTo(begun);
        } else {
            assertThat(letter.path("timestamp").asLong()).isEqualTo(old);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {20260207, 1_770_458_400, 1_770_458_400_000_000L})
    void anOffsetThatIsProbablyATimeIsRefused(long number) {
        String namespace = NODE.namespaceWithOrders();
        String yaml =
                "{kind: Group, metadata: {name: g}, spec: {stream: orders, start: %d}}"
                        .formatted(number);
        for (CliRun run :
                List.of(
                        NODE.runWith(yaml, "apply", "-f", "-", "-n", namespace),
                        NODE.run("peek", namespace + "/orders", "--from", Long.toString(number)))) {
            assertThat(run.code()).isEqualTo(2);
            assertThat(run.err()).contains(number + " is an offset", "2026-02-07");
        }
    }
}
