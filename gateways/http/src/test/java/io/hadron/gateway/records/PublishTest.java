package io.hadron.gateway.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Event;
import io.hadron.client.PublisherOptions;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.operations.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class PublishTest {
    @Test
    void aPlainBodyIsStoredUnchangedWithTheParameters() {
        TestStream stream = TestStream.of("");
        JsonNode receipt =
                stream.post(
                                "key=c7&header=a=b=c&header=a=d&type=t&id=7&after=1h&acks=all",
                                "a=1&b=%20+\r\n")
                        .ok()
                        .get(0);
        assertThat(receipt.fieldNames())
                .toIterable()
                .containsExactly("stream", "partition", "offset", "duplicate");
        JsonNode record =
                stream.get("partition=0&count=1&from=" + receipt.get("offset")).ok().get(0);
        assertThat(
                        Stream.of(
                                        "/key",
                                        "/value",
                                        "/headers/a/0",
                                        "/headers/a/1",
                                        "/headers/ce_type",
                                        "/headers/ce_id")
                                .map(path -> record.at(path).asText()))
                .containsExactly("c7", "a=1&b=%20+\r\n", "b=c", "d", "t", "7");
        assertThat(record.at("/headers/hadron-deliver-at").asLong())
                .isGreaterThan(System.currentTimeMillis());
        for (String wrong : List.of("header=a", "type=", "acks=write&atomic=true", "timeout=0s")) {
            stream.post(wrong, "x").error(400);
        }
    }

    @Test
    void aReadRecordCanBePublishedAgainByteForByte() {
        TestStream stream = TestStream.of("");
        byte[] noise = new byte[5_000];
        new Random(1).nextBytes(noise);
        String text = "\"\\\0\n😀ä".repeat(2_000);
        stream.add(
                List.of(
                        Event.record(new byte[] {-1}, noise)
                                .header("b", noise)
                                .header("1", text)
                                .header("n", (String) null)),
                PublisherOptions.defaults());
        ObjectNode first = (ObjectNode) stream.get("").ok().get(0);
        assertThat(Base64.getDecoder().decode(first.path("value").asText())).isEqualTo(noise);
        assertThat(first.at("/headers/1").asText()).isEqualTo(text);
        assertThat(Json.texts(first.path("headerOrder"))).containsExactly("b", "1", "n");
        stream.lines("", Json.compact(first)).ok();
        ObjectNode second = (ObjectNode) stream.get("").ok().get(1);
        assertThat(second.remove("recordId")).isNotEqualTo(first.remove("recordId"));
        assertThat(second.remove("workId")).isNotEqualTo(first.remove("workId"));
        assertThat(second).isEqualTo(first.put("offset", first.path("offset").asInt() + 1));
    }

    @Test
    void linesWorkAsPeopleSaveThemAndKeepTheirDigits() throws IOException {
        TestStream stream = TestStream.of("");
        String value = "{\"id\": 9007199254740993, \"ä\":1.10}";
        String file =
                "\uFEFF\r\n{\"value\":"
                        + value
                        + "}\r\n \r\n\uFEFF{\"key\":1,\"value\":9007199254740992}";
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(file.getBytes(UTF_8));
        }
        for (byte[] body :
                List.of(
                        file.getBytes(UTF_8),
                        file.getBytes(StandardCharsets.UTF_16LE),
                        packed.toByteArray())) {
            assertThat(stream.post("", Upload.NDJSON + "; charset=utf-8", body).ok()).hasSize(2);
        }
        assertThat(stream.all("contains=9007199254740993")).containsExactly(value, value, value);
        assertThat(stream.get("jsonValues=true").text()).contains("\"value\":" + value);
        assertThat(stream.lines("", "\n").ok()).isEmpty();
    }

    @Test
    void aBadLineIsNamedAndNothingIsStored() {
        TestStream stream =
                TestStream.of("type: OutTable, dedupe: {ids: integer}, maxRecordSize: 1KiB");
        String good = "{\"id\":1,\"value\":1}\n\n";
        for (String bad :
                List.of(
                        "{",
                        "{\"value\":\"open",
                        "{\"value\":1}",
                        "{\"id\":\"x\",\"value\":1}",
                        "{\"id\":2,\"value\":1}{}",
                        "{\"id\":2,\"value\":1,\"timestamp\":\"2200-01-01\"}")) {
            assertThat(
                            stream.lines("", good + bad + "\n" + good)
                                    .error(400)
                                    .path("message")
                                    .asText())
                    .startsWith("line 3: ");
        }
        assertThat(
                        stream.lines(
                                        "atomic=true",
                                        good + "{\"id\":2,\"value\":\"" + "x".repeat(2_000) + "\"}")
                                .error(413)
                                .path("message")
                                .asText())
                .startsWith("line 3: ");
        stream.lines("id=5", good + good).error(400);
        assertThat(stream.all("")).isEmpty();
        assertThat(stream.lines("", good).ok().at("/0/duplicate").asBoolean()).isFalse();
        assertThat(stream.lines("", good).ok().at("/0/duplicate").asBoolean()).isTrue();
    }

    @Test
    void aLaterFailureHasReceiptsUnlessTheRequestIsAtomic() {
        TestStream stream = TestStream.of("type: OutTable, dedupe: {ids: integer, maxIds: 1}");
        // At its checkpoint after 2 MiB, the stream forgets the lowest of these ids, and then
        // refuses them.
        stream.lines(
                        "",
                        IntStream.range(1, 2_000)
                                .mapToObj(i ->
                                        "{\"value\":"
                                                + "7".repeat(1_200)
                                                + ",\"id\":"
                                                + 2 * i
                                                + "}\n")
                                .collect(Collectors.joining()))
                .ok();
        JsonNode committed = stream.post("atomic=true&id=5000", "a").ok().get(0);
        assertThat(committed.path("transaction").asText()).isNotEmpty();
        TestNode.until(() -> stream.post("id=2", "0").status() == 400);
        String from = "from=" + committed.get("offset");
        String body = "{\"id\":6000,\"value\":\"d\"}\n{\"id\":1,\"value\":\"too old\"}";
        stream.lines("atomic=true", body).error(400);
        assertThat(stream.all(from)).containsExactly("a");
        Reply partial = stream.lines("", body);
        assertThat(partial.error(400).path("outcome").asText()).isEqualTo("UNKNOWN");
        assertThat(partial.error(400).path("message").asText()).startsWith("line 2: ");
        assertThat(partial.json().path("receipts"))
                .extracting(JsonNode::isNull)
                .containsExactly(false, true);
        assertThat(stream.all(from)).containsExactly("a", "d");
    }

    @Test
    void aKeptPublisherFollowsItsStream() {
        TestStream stream = TestStream.of("type: OutTable");
        stream.post("id=1", "old").ok();
        stream.delete();
        stream.apply("partitions: 2").post("", "new").ok();
        assertThat(stream.all("")).containsExactly("new");
        String keyed =
                IntStream.range(0, 40)
                        .mapToObj(i -> "{\"value\":1,\"key\":" + i + "}\n")
                        .collect(Collectors.joining());
        assertThat(
                        stream.apply("partitions: 3")
                                .lines("", keyed)
                                .ok()
                                .findValuesAsText("partition"))
                .containsOnly("0", "1", "2");
        stream.delete();
        stream.apply("").lines("", keyed).ok();
        assertThat(stream.all("count=100")).hasSize(40);
        stream.delete();
        stream.lines("create=true", "bad").error(400);
        stream.post("", "x").error(404);
        stream.post("create=true", "x").ok();
        assertThat(stream.all("")).containsExactly("x");
    }

    @Test
    void aKeptPublisherServesOnlyItsCaller() {
        TestNode node = TestNode.secured();
        TestStream stream = TestStream.of(node, "");
        node.apply(
                "default",
                "{kind: Role, metadata: {name: %1$s}, spec: {allow: [{namespace: %1$s, publish: [s]}]}}"
                        .formatted(stream.namespace()));
        Http writer = node.http(node.token(stream.namespace()));
        writer.post(stream.path("create=true"), "a").ok();
        writer.get(stream.path("")).error(403);
        node.http(node.token("viewer")).post(stream.path(""), "b").error(403);
        assertThat(stream.all("")).containsExactly("a");
    }

    @Test
    void recordsThatRetentionWillDeleteGetOneNote() {
        Reply reply =
                TestStream.of("retention: {time: 1d}")
                        .lines(
                                "",
                                "{\"value\":1,\"timestamp\":\"2020-01-01\"}\n{\"value\":1,\"timestamp\":\"2020-01-02\"}");
        assertThat(reply.notes()).singleElement().asString().contains("deleted soon");
    }

    @Test
    void aCompactedStreamTellsTombstonesFromEmptyValues() {
        TestStream stream = TestStream.of("retention: {compact: true}");
        stream.post("key=a", "").ok();
        stream.post("key=a&delete=true", "").ok();
        stream.post("delete=true", "").error(400);
        for (String wrong : List.of("", "atomic=true", "key=a&after=1m", "key=a&delete=true")) {
            stream.post(wrong, "x").error(400);
        }
        stream.lines("", "{\"key\":\"b\",\"value\":1}\n{\"value\":2}").error(400);
        assertThat(stream.get("").ok().findValues("value")).hasToString("[\"\", null]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'value':'a'}\n{'value':'b]'}\n",
                "{'value':'a'}\r{'value':'b]'}\r",
                "[{'value':'a'},{'value':'b]'}]",
                "[\n  {\n    'value': 'a'\n  },\n  {'value':'b]'}\n]\n",
                "{\n 'value':'a'\n}\n{\n 'value':'b]'\n}"
            })
    void jsonLinesAndArraysAreRecords(String body) {
        TestStream stream = TestStream.of("");
        stream.post("", "application/jsonl", body.replace('\'', '"').getBytes(UTF_8)).ok();
        assertThat(TestStream.valuesOf(stream.get(""))).containsExactly("a", "b]");
    }

    @Test
    void anArrayThatIsCutOffPublishesNothing() {
        TestStream stream = TestStream.of("");
        stream.lines("", "[\n{\"value\":\"a\"},\n").error(400);
        assertThat(stream.get("").ok()).isEmpty();
    }
}
