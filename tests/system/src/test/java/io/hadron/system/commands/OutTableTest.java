package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.cli.session.ExitCode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(120)
class OutTableTest {
    private static final TestNode NODE = TestNode.shared();

    private final String namespace = NODE.namespace();
    private final String stream = namespace + "/table";

    private String document(String spec) {
        return "{kind: Stream, metadata: {namespace: "
                + namespace
                + ", name: table}, spec: "
                + spec
                + "}\n";
    }

    private void create(String dedupe) {
        NODE.apply(document("{type: OutTable, dedupe: " + dedupe + "}"));
    }

    private static Event row(long id) {
        return Event.record("k", "v" + id).id(id);
    }

    private static String lines(IntStream ids) {
        return ids.mapToObj(id -> "{\"id\":" + id + ",\"value\":\"v" + id + "\"}\n")
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"integer", "text"})
    void aFileThatIsPublishedAgainAddsOnlyItsNewLinesInOrder(String ids) {
        assertThat(NODE.run("stream", "create", stream, "--out-table", ids).code()).isZero();
        CliRun first =
                NODE.runWith(
                        lines(IntStream.range(0, 10_000).map(i -> 2 * i)),
                        "pub",
                        stream,
                        "--ndjson");
        assertThat(first.err()).contains("10,000 new, 0 duplicates");
        CliRun again =
                NODE.runWith(
                        lines(IntStream.range(0, 10_000).map(i -> 2 * i)),
                        "pub",
                        stream,
                        "--ndjson");
        assertThat(again.err()).contains("0 new, 10,000 duplicates");
        assertThat(again.out()).isEqualTo(first.out().replace("false", "true"));
        assertThat(
                        NODE.runWith(
                                        lines(IntStream.range(0, 20_000)),
                                        "pub",
                                        stream,
                                        "--ndjson",
                                        "-q")
                                .err())
                .contains("10,000 new, 10,000 duplicates");
        assertThat(
                        NODE.run("sub", stream, "--from", "first", "--count", "20000", "--values")
                                .out()
                                .lines()
                                .skip(10_000)
                                .toList())
                .isEqualTo(IntStream.range(0, 10_000).mapToObj(i -> "v" + (2 * i + 1)).toList());
    }

    @Test
    void eachRecordOfABatchGetsItsOwnAnswer() {
        create("{ids: integer}");
        try (HadronClient client = NODE.client();
                Publisher publisher = client.publisher(stream)) {
            long seven = publisher.publish(row(7)).offset();
            List<CompletableFuture<Receipt>> sent =
                    Stream.of(
                                    row(6),
                                    row(7),
                                    Event.record("k", "none"),
                                    row(5),
                                    row(6),
                                    Event.record("k", "text").id("x"))
                            .map(publisher::publishAsync)
                            .toList();
            publisher.flush();
            assertThat(sent).allMatch(CompletableFuture::isDone);
            assertThat(Stream.of(0, 1, 3, 4).map(i -> sent.get(i).join()))
                    .containsExactly(
                            new Receipt(stream, 0, seven + 1, false),
                            new Receipt(stream, 0, seven, true),
                            new Receipt(stream, 0, seven + 2, false),
                            new Receipt(stream, 0, seven + 1, true));
            for (int bad : List.of(2, 5)) {
                assertThatThrownBy(sent.get(bad)::join).hasMessageContaining("[INVALID_ID]");
            }
        }
    }

    @Test
    @Tag("slow")
    void idsOutliveRetentionAndThenBecomeTooOld() {
        create("{ids: integer, maxIds: 10}");
        assertThat(
                        NODE.runWith(
                                        lines(IntStream.range(0, 300).map(i -> 2 * i)),
                                        "pub",
                                        stream,
                                        "--ndjson",
                                        "-q")
                                .code())
                .isZero();
        try (HadronClient client = NODE.client()) {
            client.admin().trim(stream, 0, -1);
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        NODE.run("describe", "Stream/" + stream, "-o", "table")
                                .out()
                                .contains("are too old"));
        assertThat(
                        NODE.run("pub", stream, "v", "--id", "598")
                                .lines()
                                .getFirst()
                                .path("duplicate")
                                .asBoolean())
                .isTrue();
        assertThat(
                        NODE.run("pub", stream, "v", "--id", "597")
                                .lines()
                                .getFirst()
                                .path("duplicate")
                                .asBoolean())
                .isFalse();
        assertThat(NODE.run("pub", stream, "v", "--id", "2").err()).contains("ID_TOO_OLD");
    }

    @Test
    @Tag("slow")
    void anOpenTransactionHoldsItsIdsAndARollbackFreesThem() {
        create("{ids: text}");
        try (HadronClient client = NODE.client();
                Publisher publisher = client.publisher(stream)) {
            CompletableFuture<Receipt> outside;
            try (Transaction tx = client.begin()) {
                assertThat(tx.publish(stream, row(1)).duplicate()).isFalse();
                // On a busy machine the time can end before the first refusal.
                String[] pub = {"pub", stream, "v", "--id", "1", "--timeout", "1s"};
                CliRun held =
                        await().atMost(Duration.ofSeconds(30))
                                .until(
                                        () -> NODE.run(pub),
                                        run -> run.code() == 0 || run.err().contains(tx.id()));
                assertThat(held.err()).contains("ID_IN_TRANSACTION", tx.id());
                outside = publisher.publishAsync(row(1));
            }
            Receipt first = outside.join();
            assertThat(first.duplicate()).isFalse();
            List<Receipt> receipts =
                    client.inTransaction(tx ->
                                    Stream.of(2, 1, 2, 3)
                                            .forEach(id -> tx.publish(stream, row(id))))
                            .receipts();
            assertThat(receipts)
                    .extracting(Receipt::duplicate)
                    .containsExactly(false, true, true, false);
            assertThat(receipts.get(1).offset()).isEqualTo(first.offset());
            assertThat(receipts.get(2).offset()).isEqualTo(receipts.getFirst().offset());
            assertThat(NODE.run("sub", stream, "--from", "first", "--count", "3", "--values").out())
                    .isEqualTo("v1\nv2\nv3\n");
        }
    }

    @Test
    void anotherTypeReplacesTheStream() {
        NODE.apply(document("{partitions: 2}"));
        NODE.run("pub", stream, "old");
        String table = document("{type: OutTable}");
        assertThat(NODE.runWith(table, "apply", "-f", "-").code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(
                        NODE.runWith(
                                        table,
                                        "apply",
                                        "-f",
                                        "-",
                                        "--allow-data-loss",
                                        "Stream/" + stream)
                                .out())
                .contains("replace");
        assertThat(NODE.run("pub", stream, "new", "--id", "a").err()).contains("1 new");
        assertThat(NODE.run("peek", stream, "--values").out()).isEqualTo("new\n");
    }

    @Test
    void aRedriveKeepsLettersThatTheStreamWouldDrop() {
        create("{ids: integer}");
        NODE.apply(
                TestNode.stream(namespace, "letters", 1)
                        + "---\n{kind: Group, metadata: {namespace: "
                        + namespace
                        + ", name: g}, spec: {stream: table, deadLetter: letters}}");
        NODE.run("pub", stream, "v", "--id", "1");
        NODE.run("group", "next", namespace + "/g", "--reject", "bad");
        NODE.run("sub", namespace + "/letters", "--from", "first", "--count", "1");
        CliRun redrive = NODE.run("dlq", "redrive", namespace + "/g");
        assertThat(redrive.code()).isNotZero();
        assertThat(redrive.err()).contains("is an OutTable");
    }
}
