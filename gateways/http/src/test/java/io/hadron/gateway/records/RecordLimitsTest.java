package io.hadron.gateway.records;

import static io.hadron.gateway.records.TestStream.event;
import static io.hadron.gateway.records.TestStream.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.hadron.client.Acks;
import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.control.share.Team;
import io.hadron.gateway.Http;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.gateway.route.Route;
import io.hadron.proto.batch.Compression;
import io.hadron.server.gateway.MemoryBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(300)
class RecordLimitsTest {
    private static final int MIB = 1 << 20;
    private static final String TINY_LINE = "{\"value\":1}\n";
    private static final PublisherOptions PACKED =
            PublisherOptions.defaults().withCompression(Compression.ZSTD);

    @Test
    @Tag("campaign")
    void aFullBodyOfTinyLinesGetsAllItsReceipts() throws IOException {
        assertAllReceipts(8 * MIB / TINY_LINE.length());
    }

    /** The node neither keeps so many records as objects, nor sends them all at once. */
    @Test
    void manyTinyLinesGetAllTheirReceipts() throws IOException {
        assertAllReceipts(40_000);
    }

    private static void assertAllReceipts(int count) throws IOException {
        TestStream stream = TestStream.of("");
        var request =
                (HttpURLConnection)
                        URI.create(stream.node().base() + Route.PREFIX + stream.path("timeout=4m"))
                                .toURL()
                                .openConnection();
        request.setRequestProperty("Content-Type", Upload.NDJSON);
        request.setDoOutput(true);
        request.getOutputStream().write(TINY_LINE.repeat(count).getBytes(UTF_8));
        int receipts = 0;
        try (JsonParser in = new JsonFactory().createParser(request.getInputStream())) {
            for (in.nextToken(); in.nextToken() == JsonToken.START_OBJECT; in.skipChildren()) {
                receipts++;
            }
        }
        assertThat(receipts).isEqualTo(count);
    }

    @Test
    void eightMibPassAndLargerRecordsAreRefusedInTheirPlace() throws IOException {
        TestStream stream = TestStream.of("maxRecordSize: 20MiB");
        stream.lines("", "{\"value\":\"" + "x".repeat(8 * MIB - 12) + "\"}").ok();
        assertThat(valuesOf(stream.get("")).getFirst()).hasSize(8 * MIB - 12);
        String from = "from=" + stream.add(0, "before");
        stream.add(0, "x".repeat(13 * MIB));
        stream.add(List.of(event(0, "x".repeat(19 * MIB))), PACKED);
        stream.add(0, "after");
        Reply first = stream.get(from);
        assertThat(valuesOf(first)).containsExactly("before");
        stream.get("cursor=" + first.header("Hadron-Cursor")).error(413);
        assertThat(valuesOf(stream.get("last=2"))).containsExactly("after");
        assertThat(stream.all(from + "&preview=9"))
                .containsExactly("before", "null", "null", "after");
        try (Http.Events events = stream.node().http().events(stream.path(from + "&preview=9"))) {
            assertThat(Stream.generate(() -> FollowTest.value(events)).limit(4))
                    .containsExactly("before", "null", "null", "after");
        }
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bomb)) {
            out.write(new byte[8 * MIB + 1]);
        }
        stream.post("", Upload.NDJSON, bomb.toByteArray()).error(413);
    }

    @Test
    void aBatchThatUnpacksTo16MibIsReadBesideIdlePublishers() {
        TestStream stream = TestStream.of("maxRecordSize: 20MiB");
        for (int seconds = 100; seconds < 200; seconds++) {
            stream.lines("timeout=" + seconds + "s", "{\"value\":1}").ok();
        }
        for (Compression codec : List.of(Compression.LZ4, Compression.ZSTD)) {
            String query = "preview=3&from=" + stream.add(0, "a");
            stream.add(List.of(event(0, "x".repeat(16 * MIB))), PACKED.withCompression(codec));
            assertThat(stream.all(query)).containsExactly("a", "xxx");
            try (Http.Events events =
                    stream.node().http().events(stream.path(query + "&count=2"))) {
                assertThat(Stream.generate(() -> FollowTest.value(events)).limit(2))
                        .containsExactly("a", "xxx");
            }
        }
    }

    @Test
    void aSearchPausesAfter64MibOfUnpackedRecords() {
        TestStream stream = TestStream.of("");
        List<Event> events =
                new ArrayList<>(Collections.nCopies(70, event(0, "x".repeat(MIB - 100))));
        events.add(event(0, "found").key("k"));
        stream.add(events, PACKED);
        Reply first = stream.get("key=k");
        assertThat(first.ok()).isEmpty();
        assertThat(stream.all("key=k", first)).containsExactly("found");
    }

    @Test
    void aKeptPublisherAsksForItsStreamAfterAChange() {
        TestStream stream = TestStream.of("");
        MemoryBudget budget = new MemoryBudget(MIB);
        AtomicLong schemaVersion = new AtomicLong();
        Publishers publishers = new Publishers(budget, () -> 0, schemaVersion::get);
        var target =
                new Publishers.Target(
                        stream.node().client(),
                        stream.name(),
                        Acks.MAJORITY,
                        Duration.ofMinutes(1),
                        Team.UNLIMITED);
        publishers.lend(target, 1).close();

        stream.delete();
        schemaVersion.incrementAndGet();

        assertThatThrownBy(() -> publishers.lend(target, 1))
                .isInstanceOf(HadronException.NotFound.class);
        assertThat(budget.used()).isZero();
    }

    @Test
    void idlePublishersStayWithinTheirShareAndExpire() {
        TestStream stream = TestStream.of("");
        MemoryBudget budget = new MemoryBudget(MIB);
        AtomicLong clock = new AtomicLong();
        Publishers publishers = new Publishers(budget, clock::get, () -> 0);
        IntFunction<Publisher> use =
                minutes -> {
                    try (Publishers.Lease lease =
                            publishers.lend(
                                    new Publishers.Target(
                                            stream.node().client(),
                                            stream.name(),
                                            Acks.MAJORITY,
                                            Duration.ofMinutes(minutes),
                                            Team.UNLIMITED),
                                    1)) {
                        return lease.publisher();
                    }
                };
        Publisher first = use.apply(1);
        assertThat(use.apply(1)).isSameAs(first);
        assertThat(IntStream.range(2, 20).mapToObj(use)).doesNotContain(first);
        assertThat(budget.used()).isBetween(1L, MIB / 5L);
        assertThatThrownBy(() -> first.publish(event(0, "x")))
                .isInstanceOf(HadronException.Closed.class);
        clock.set(Duration.ofMinutes(1).toNanos());
        publishers.sweep();
        assertThat(budget.used()).isZero();
    }

    @Test
    void hundredsOfFollowersAllGetALargeBatch() throws IOException {
        assertAllGetABatch(200, MIB / 2);
    }

    /** A few of the 900 places stay free for other tests. */
    @Test
    @Tag("campaign")
    void followersInNearlyAllPlacesGetALargeBatch() throws IOException {
        assertAllGetABatch(880, MIB / 8);
    }

    /** Together the followers unpack several times the budget. */
    private static void assertAllGetABatch(int followers, int bytes) throws IOException {
        TestStream stream = TestStream.of("");
        List<Socket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < followers) {
                Socket socket =
                        new Socket(InetAddress.getLoopbackAddress(), stream.node().adminPort());
                sockets.add(socket);
                socket.setSoTimeout(120_000);
                socket.getOutputStream()
                        .write(
                                ("GET "
                                                + Route.PREFIX
                                                + stream.path("preview=3&count=1")
                                                + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAccept: text/event-stream\r\n\r\n")
                                        .getBytes(UTF_8));
                assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).endsWith("200");
            }
            stream.add(List.of(event(0, "x".repeat(bytes))), PACKED);
            for (Socket socket : sockets) {
                assertThat(socket.getInputStream().readAllBytes())
                        .asString(UTF_8)
                        .contains("\"xxx\"");
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void documentsPayForTheItemsOfTheirLists() {
        TestNode.open().http().post("/plan", "[" + "a,".repeat(600_000) + "]").error(413);
    }

    @Test
    void oneUploadWaitsForTheMemoryOfTheOthers() throws InterruptedException {
        MemoryBudget budget = new MemoryBudget(100);
        budget.tryReserve(100);
        Publishers publishers = new Publishers(budget, () -> 0, () -> 0);
        Thread first =
                Thread.ofPlatform().daemon().start(() -> publishers.awaitRoom(Team.UNLIMITED, 50));
        TestNode.until(() -> first.getState() == Thread.State.TIMED_WAITING);
        publishers.awaitRoom(Team.UNLIMITED, 50);
        assertThat(first.isAlive()).isTrue();
        budget.release(50);
        first.join();
    }
}
