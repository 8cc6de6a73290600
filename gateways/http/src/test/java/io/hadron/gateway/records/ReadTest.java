package io.hadron.gateway.records;

import static io.hadron.gateway.records.TestStream.event;
import static io.hadron.gateway.records.TestStream.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Transaction;
import io.hadron.control.share.Team;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.proto.batch.RedriveAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ReadTest {
    @Test
    void aRecordForOneGroupIsReadOnlyOnRequest() {
        TestStream stream = TestStream.of("");
        String address = RedriveAddress.of(stream.name(), "Group/g", null, UTF_8.encode("again"));
        stream.add(
                List.of(
                        event(0, "first"),
                        event(0, "again").header(RedriveAddress.HEADER, address),
                        event(0, "next"),
                        event(0, "again").header(RedriveAddress.HEADER, address)),
                PublisherOptions.defaults());

        assertThat(stream.all("count=1")).containsExactly("first", "next");
        assertThat(valuesOf(stream.get("last=1"))).containsExactly("next");
        try (Http.Events events = stream.node().http().events(stream.path("from=first"))) {
            assertThat(FollowTest.value(events)).isEqualTo("first");
            assertThat(FollowTest.value(events)).isEqualTo("next");
        }
        assertThat(stream.get("addressed=true").ok())
                .extracting(record -> record.path("addressee").asText())
                .containsExactly("", "Group/g", "", "Group/g");
    }

    @Test
    void pagesAndFiltersGoBothWaysInTheOrderOfTime() {
        TestStream stream = TestStream.of("partitions: 3");
        long start = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        Random random = new Random(7);
        List<String> all = IntStream.range(0, 90).mapToObj(i -> "v" + i).toList();
        stream.add(
                IntStream.range(0, 90)
                        .mapToObj(i ->
                                event(i < 40 ? 0 : random.nextInt(3), all.get(i))
                                        .key("k" + i % 30)
                                        .header("h", "(" + i + ")")
                                        .timestamp(start + 1_000L * i))
                        .toList(),
                PublisherOptions.defaults());
        for (String way : List.of("count=18", "last=18")) {
            assertThat(stream.all(way)).isEqualTo(all);
            assertThat(stream.get(way).header("Hadron-Scanned")).isEqualTo("18");
            assertThat(stream.all(way + "&key=k1")).containsExactly("v1", "v31", "v61");
            assertThat(stream.all(way + "&contains=(7)")).containsExactly("v7");
            assertThat(stream.all(way + "&from=2026-01-01T00:00:50&until=2026-01-01T00:00:53"))
                    .containsExactly("v50", "v51", "v52");
            assertThat(stream.all(way + "&partition=1"))
                    .isNotEmpty()
                    .isSubsetOf(all.subList(40, 90));
            Reply none = stream.get(way + "&contains=v.*");
            assertThat(none.ok()).isEmpty();
            assertThat(none.header("Hadron-Scanned")).isEqualTo("90");
        }
        assertThat(stream.get("count=90").header("Hadron-Cursor")).isEmpty();
        assertThat(stream.get("last=90").header("Hadron-Cursor")).isEmpty();
        String cursor = stream.get("").header("Hadron-Cursor");
        for (String wrong :
                List.of(
                        "count=1001",
                        "last=1001",
                        "count=1&last=1",
                        "cursor=" + cursor.substring(0, cursor.length() - 4),
                        "last=1&cursor=" + cursor,
                        "until=soon",
                        "from=1767225600000")) {
            stream.get(wrong).error(400);
        }
        stream.get("partition=3").error(404);
    }

    @Test
    void aTransactionThatCommitsLaterLeavesNoGap() {
        TestStream stream = TestStream.of("");
        stream.add(0, "a");
        stream.add(0, "b");
        try (Transaction late = stream.node().client().begin()) {
            late.publish(stream.name(), event(0, "late")).offset();
            try (Transaction undone = stream.node().client().begin()) {
                undone.publish(stream.name(), event(0, "undone")).offset();
            }
            stream.add(0, "c");
            stream.add(0, "d");
            TestNode.until(() -> stream.get("").header("Hadron-Undecided").equals("1"));
            assertThat(stream.all("count=1")).containsExactly("a", "b", "c", "d");
            Reply forward = stream.get("count=3");
            Reply backward = stream.get("last=3");
            late.commit();
            TestNode.until(() -> stream.all("").contains("late"));
            assertThat(stream.all("count=3", forward)).containsExactly("a", "b", "c", "late", "d");
            assertThat(stream.all("last=3", backward)).containsExactly("a", "late", "b", "c", "d");
            stream.add(0, "e");
            try (Http.Events events =
                    stream.node()
                            .http()
                            .events(stream.path("cursor=" + backward.header("Hadron-Follow")))) {
                assertThat(List.of(FollowTest.value(events), FollowTest.value(events)))
                        .containsExactly("late", "e");
            }
        }
    }

    @Test
    void aCursorMeetsRetentionNewPartitionsAndAnotherStream() {
        TestStream stream = TestStream.of("");
        stream.add(0, "a");
        stream.add(0, "b");
        long kept = stream.add(0, "c");
        String next = "cursor=" + stream.get("count=1").header("Hadron-Cursor");
        stream.apply("partitions: 2").add(1, "d");
        stream.node().client().admin().trim(stream.name(), 0, kept);
        Reply page = stream.get(next);
        assertThat(valuesOf(page)).containsExactly("c", "d");
        assertThat(page.header("Hadron-Expired")).isEqualTo("1");
        assertThat(
                        stream.node()
                                .http()
                                .with("Accept", "text/event-stream")
                                .get(stream.path(next))
                                .error(404)
                                .path("code")
                                .asText())
                .isEqualTo("OFFSET_OUT_OF_RANGE");
        stream.delete();
        stream.apply("").get(next).error(409);
    }

    @Test
    void aPreviewEndsAtACharacterAndTheSearchSeesAll() {
        TestStream stream = TestStream.of("");
        stream.add(0, "a€€end");
        JsonNode cut = stream.get("preview=5&contains=end").ok().get(0);
        assertThat(cut.path("value").asText()).isEqualTo("a€");
        assertThat(cut.path("valueBytes").asInt()).isEqualTo(10);
        assertThat(stream.get("preview=10").ok().get(0).has("cut")).isFalse();
    }

    @Test
    void embeddedValuesKeepTheirText() {
        TestStream stream = TestStream.of("");
        String text = "a😀".repeat(3_000);
        stream.add(0, "[ \"" + text + "\"]");
        stream.add(0, "[\n\"" + text + "\",1.10]");
        Reply reply = stream.get("jsonValues=true");
        assertThat(reply.text())
                .contains("\"value\":[ \"" + text + "\"],\"headers\"", ",1.10],\"valueText\"");
        assertThat(reply.ok().at("/1/value/0").asText()).isEqualTo(text);
        assertThat(reply.ok().at("/1/valueText").asText()).isEqualTo("[\n\"" + text + "\",1.10]");
    }

    @Test
    void wideReadsTakeTurnsAndNarrowOnesPass() throws InterruptedException {
        PartitionTurns turns = new PartitionTurns(10, Duration.ZERO);
        turns.run(
                Team.UNLIMITED,
                9,
                () -> {
                    assertThatCode(() -> turns.run(Team.UNLIMITED, 1, () -> true))
                            .doesNotThrowAnyException();
                    return assertThatCode(() -> turns.run(Team.UNLIMITED, 2, () -> true))
                            .hasMessageContaining("too many partitions");
                });
        assertThat(turns.run(Team.UNLIMITED, 11, () -> "alone")).isEqualTo("alone");
    }
}
