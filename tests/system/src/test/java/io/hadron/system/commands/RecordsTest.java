package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.proto.batch.RecordHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands pub, sub and peek. */
@Tag("e2e")
class RecordsTest {
    private static final TestNode NODE = TestNode.shared();

    @TempDir private Path folder;

    @Test
    void receiptsComeInTheOrderOfTheInput() throws IOException {
        String stream = NODE.namespaceWithOrders() + "/orders";
        String lines =
                IntStream.range(0, 5_000).mapToObj(i -> "v" + i).collect(Collectors.joining("\n"));
        Path file = Files.writeString(folder.resolve("lines"), lines);
        CliRun pub = NODE.run("pub", stream, "-F", file.toString());
        assertThat(pub.code()).as(pub.err()).isZero();
        List<JsonNode> receipts = pub.lines();
        assertThat(receipts).hasSize(5_000);
        assertThat(CliRun.fields(receipts.getFirst()))
                .containsExactly("stream", "partition", "offset", "duplicate");
        for (int i = 0; i < 5_000; i += 613) {
            JsonNode receipt = receipts.get(i);
            CliRun peek =
                    NODE.run(
                            "peek",
                            stream,
                            "-p",
                            receipt.path("partition").asText(),
                            "--from",
                            receipt.path("offset").asText(),
                            "--count",
                            "1");
            assertThat(peek.lines().getFirst().path("value").asText()).isEqualTo("v" + i);
        }
    }

    @Test
    void recordsHaveStableFields() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        CliRun pub =
                NODE.run(
                        "pub",
                        stream,
                        "{\"a\":1}",
                        "--key",
                        "k",
                        "-H",
                        "h=v",
                        "-H",
                        "i=w=x",
                        "--acks",
                        "all");
        assertThat(pub.code()).as(pub.err()).isZero();
        JsonNode record = NODE.run("peek", stream).lines().getFirst();
        assertThat(CliRun.fields(record))
                .containsExactly(
                        "stream",
                        "partition",
                        "offset",
                        "term",
                        "timestamp",
                        "key",
                        "value",
                        "headers",
                        "attempt",
                        "recordId",
                        "workId");
        assertThat(record.path("key").asText()).isEqualTo("k");
        assertThat(record.path("value").asText()).isEqualTo("{\"a\":1}");
        assertThat(record.path("headers").path("i").asText()).isEqualTo("w=x");
        assertThat(record.path("attempt").asInt()).isZero();
        JsonNode embedded = NODE.run("peek", stream, "--json-values").lines().getFirst();
        assertThat(embedded.path("value").path("a").asInt()).isEqualTo(1);
    }

    @Test
    void whatIsPeekedCanBePublishedAgain() {
        String namespace = NODE.namespaceWithOrders();
        NODE.apply(TestNode.stream(namespace, "copy", 1));
        CliRun bytes =
                CliRun.at(NODE.url())
                        .input(new byte[] {(byte) 0xff, (byte) 0xfe, '\n'})
                        .run("pub", namespace + "/orders", "-k", "same");
        assertThat(bytes.code()).as(bytes.err()).isZero();
        NODE.run("pub", namespace + "/orders", "", "text", "-k", "same", "-H", "h=1");
        String records = NODE.run("peek", namespace + "/orders").out();
        assertThat(records).contains("\"valueEncoding\":\"base64\"");
        CliRun again = NODE.runWith(records, "pub", namespace + "/copy", "--ndjson");
        assertThat(again.code()).as(again.err()).isZero();
        List<JsonNode> copies = NODE.run("peek", namespace + "/copy").lines();
        assertThat(copies)
                .extracting(node -> node.path("value").asText())
                .containsExactly("//4=", "", "text");
        assertThat(copies.get(2).path("headers").path("h").asText()).isEqualTo("1");
        assertThat(copies.get(2).path("key").asText()).isEqualTo("same");
    }

    @Test
    void theFirstBadLineEndsItAndThoseBeforeArePublished() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        CliRun run =
                NODE.runWith(
                        "{\"value\":1}\n{\"vlue\":2}\n{\"value\":3}\n", "pub", stream, "--ndjson");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.lines()).hasSize(1);
        assertThat(run.err())
                .contains("line 2: unknown field vlue")
                .contains("Did you mean value?");
        assertThat(NODE.run("peek", stream).lines()).hasSize(1);
    }

    @Test
    void recordsAboveTheLimitAreRefusedByName() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        CliRun run = NODE.runWith("ok\n" + "x".repeat(2 << 20) + "\n", "pub", stream);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.lines()).hasSize(1);
        assertThat(run.err()).contains("record 2 was not published").contains("RECORD_TOO_LARGE");
    }

    @Test
    void groupsGetEachRecordOnce() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        NODE.run("pub", stream, "1", "2", "3", "4", "5");
        CliRun first =
                NODE.run("sub", stream, "-g", "g", "--create", "--count", "2", "--timeout", "30s");
        assertThat(first.code()).as(first.err()).isZero();
        assertThat(first.lines()).hasSize(2);
        CliRun rest = NODE.run("sub", stream, "-g", "g", "--count", "3", "--timeout", "30s");
        assertThat(rest.lines()).hasSize(3);
        assertThat(rest.lines().getFirst().path("attempt").asInt()).isPositive();
        CliRun none = NODE.run("sub", stream, "-g", "g", "--count", "1", "--timeout", "2s");
        assertThat(none.code()).isEqualTo(5);
        assertThat(none.err()).contains("0 of 1 record came");
    }

    @Test
    void peekShowsTheNewest() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        NODE.run("pub", stream, "1", "2", "3", "-k", "same");
        assertThat(NODE.run("peek", stream, "--last", "2").lines())
                .extracting(node -> node.path("value").asText())
                .containsExactly("2", "3");
        assertThat(NODE.run("peek", stream, "--from", "latest").out()).isEmpty();
        assertThat(NODE.run("peek", stream, "--from", "1h", "-o", "json").json()).hasSize(3);
        assertThat(NODE.run("peek", stream, "-p", "7").code()).isEqualTo(3);
    }

    /**
     * Tests empty and missing values, keys and headers, and those that JSON cannot represent
     * directly.
     */
    @Test
    void aCopyIsTheSame() {
        String namespace = NODE.namespace();
        NODE.apply(TestNode.stream(namespace, "orders", 1));
        NODE.apply(TestNode.stream(namespace, "copy", 1));
        try (HadronClient client = NODE.client();
                Publisher publisher = client.publisher(namespace + "/orders")) {
            for (String value :
                    new String[] {
                        "null",
                        "\"quoted\"",
                        "{\"a\":1,\"a\":2}",
                        "{\"price\": 1.10}",
                        " 1 ",
                        "",
                        "12345678901234567890",
                        "{\n  \"a\": 1.10\r\n}",
                        "\ufeffmark",
                        "plain"
                    }) {
                publisher.publish(Event.record("k", value).timestamp(1517966773840L));
            }
            publisher.publish(
                    Event.record(new byte[] {(byte) 0xff}, null).header("h", (String) null));
            publisher.publish(
                    Event.record((byte[]) null, new byte[] {0, (byte) 0xff})
                            .timestamp(1_000_000_000_005L)
                            .header("a", "1")
                            .header("b", new byte[] {(byte) 0xfe})
                            .header("a", "null"));
        }
        for (String form : new String[] {"--json-values", "--output=json"}) {
            String copy = NODE.run("peek", namespace + "/orders", "--count", "12", form).out();
            CliRun pub = NODE.runWith(copy, "pub", namespace + "/copy", "--ndjson", "--quiet");
            assertThat(pub.code()).as(pub.err()).isZero();
        }
        try (HadronClient client = NODE.client()) {
            List<String> originals = records(client, namespace + "/orders", 12);
            List<String> copies = records(client, namespace + "/copy", 24);
            assertThat(copies.subList(0, 12)).isEqualTo(originals);
            assertThat(copies.subList(12, 24)).isEqualTo(originals);
        }
    }

    private static List<String> records(HadronClient client, String stream, int count) {
        List<String> found = new ArrayList<>();
        try (Reader reader = client.reader(stream).from(StartAt.first()).open()) {
            while (found.size() < count) {
                Message message = reader.poll(Duration.ofSeconds(60));
                assertThat(message).isNotNull();
                StringBuilder text = new StringBuilder();
                text.append(message.timestamp()).append(Arrays.toString(message.key()));
                text.append(Arrays.toString(message.value()));
                for (RecordHeader header : message.headers()) {
                    text.append(header.key()).append(Arrays.toString(header.value()));
                }
                found.add(text.toString());
            }
        }
        return found;
    }

    @Test
    void aBadLineSaysWhereToGoOn() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        CliRun run = NODE.runWith("{\"value\":1}\n\n{\"value\"\n", "pub", stream, "--ndjson");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("line 3: not JSON").contains("continue from line 3");
    }

    @Test
    void headersRepeatAndValuesMayBeginWithAnything() {
        String stream = NODE.namespace() + "/texts";
        NODE.apply(TestNode.stream(stream.substring(0, stream.indexOf('/')), "texts", 1));
        CliRun pub =
                NODE.run(
                        "pub", stream, "-H", "a=1", "-H", "b:c=@x=", "-H", "a=", "--key", "-5",
                        "@daily", "", "--", "-7");
        assertThat(pub.code()).as(pub.err()).isZero();
        List<JsonNode> records = NODE.run("peek", stream).lines();
        assertThat(records)
                .extracting(node -> node.path("value").asText())
                .containsExactly("@daily", "", "-7");
        assertThat(records.getFirst().path("key").asText()).isEqualTo("-5");
        assertThat(records.getFirst().path("headers"))
                .hasToString("{\"a\":[\"1\",\"\"],\"b:c\":\"@x=\"}");
        CliRun wrong = NODE.run("pub", stream, "-H", "type: test", "1");
        assertThat(wrong.code()).isEqualTo(2);
        assertThat(wrong.err()).contains("--header type: test is not NAME=VALUE");
        CliRun dash = NODE.run("pub", stream, "-x7");
        assertThat(dash.err()).contains("-- -x7");
    }

    @Test
    void timesAsPeopleWriteThem() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        NODE.run("pub", stream, "1");
        for (String from :
                new String[] {"15m", "-15m", "2026-01-31", "2026-01-31 08:00Z", "@1767225600"}) {
            CliRun peek = NODE.run("peek", stream, "--from", from);
            assertThat(peek.lines()).as(from + peek.err()).hasSize(1);
        }
        assertThat(NODE.run("peek", stream, "--from", "2026-01-31 08:00").err())
                .contains("--from 2026-01-31 08:00 is 2026-01-31T");
        CliRun number = NODE.run("peek", stream, "--from", "1767225600");
        assertThat(number.code()).isEqualTo(2);
        assertThat(number.err())
                .contains("@1767225600 or 2026-01-01T00:00:00Z")
                .contains("an offset");
    }

    @Test
    void aValueOfExactlyTheLargestSizeIsAccepted() {
        String namespace = NODE.namespace();
        NODE.apply(
                "{kind: Stream, metadata: {namespace: %s, name: s}, spec: {maxRecordSize: 1KiB}}"
                        .formatted(namespace));
        CliRun fits = NODE.run("pub", namespace + "/s", "x".repeat(1024));
        assertThat(fits.code()).as(fits.err()).isZero();
        assertThat(NODE.run("pub", namespace + "/s", "x".repeat(1025)).err())
                .contains("RECORD_TOO_LARGE");
    }

    @Test
    void oddNumbersAndAnEmptyStreamAreCopiedExactly() {
        String from = NODE.namespaceWithOrders() + "/orders";
        String to = NODE.namespaceWithOrders() + "/orders";
        String none = NODE.run("peek", from, "-o", "json").out();
        assertThat(NODE.runWith(none, "pub", to, "--ndjson").code()).isZero();
        NODE.run("pub", from, "-k", "k", "1e99999999999", " 1.0e1");
        NODE.runWith(NODE.run("peek", from, "--json-values").out(), "pub", to, "--ndjson");
        assertThat(NODE.run("peek", to).lines())
                .extracting(line -> line.path("value").asText())
                .containsExactly("1e99999999999", " 1.0e1");
    }

    @Test
    void aFileThatIsProbablySplitWronglyGetsAWarning() {
        String stream = NODE.namespaceWithOrders() + "/orders";
        assertThat(NODE.runWith("one\rtwo\n", "pub", stream).err()).contains("carriage return");
        assertThat(NODE.runWith("o\0n\0e\0\n\0", "pub", stream).err()).contains("UTF-16");
        assertThat(NODE.runWith("one\r\ntwo\r\n", "pub", stream).err())
                .doesNotContain("carriage return", "UTF-16");
    }
}
