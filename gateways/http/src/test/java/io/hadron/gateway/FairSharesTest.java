package io.hadron.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.hadron.control.share.Shares;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.StateExportRequest;
import io.hadron.proto.wire.StateExportResponse;
import io.hadron.proto.wire.StatePage;
import io.hadron.proto.wire.StateQuestion;
import io.hadron.proto.wire.StateStep;
import io.hadron.proto.wire.TopicAskRequest;
import io.hadron.proto.wire.TopicOpenRequest;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxOpenRequest;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.WhoAmIRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Fills each share of a running node as one team with several tokens, while a second team and the
 * administrator are served. Shares that a test cannot fill from outside have their rows in the
 * other classes whose names end like this one's.
 */
@Tag("slow")
class FairSharesTest {
    private static final String FULL = "role lab holds its fair share";

    private final List<AutoCloseable> held = new ArrayList<>();
    private TestNode node;
    private List<String> lab;
    private List<String> others;
    private long correlation;

    /** A hundredth of the shares that have a large fixed limit. */
    private int chunkSize;

    /** Takes and keeps some of a share. Returns the refusal, or an empty text. */
    private interface Taking {
        String take(String token) throws Exception;
    }

    private void start(String... settings) {
        node =
                keep(
                        new TestNode(
                                TestNode.withDefaults(
                                        settings,
                                        "security.mode=required",
                                        "limits.maxChannels=20000")));
        for (String role : List.of("lab", "shop")) {
            node.apply(
                    "Role",
                    role,
                    "allow: [{namespace: default, publish: ['*'], consume: ['*'], groups: ['*'], view: ['*']}, {topics: ['>']}]");
        }
        node.apply("Stream", "s", "");
        lab = List.of(node.token("lab"), node.token("lab"), node.token("lab"));
        others = List.of(node.token("shop"), node.adminToken());
    }

    /** No setting lowers the large limits, and filling them is a test of size. */
    @BeforeEach
    void lowerLargeLimits() {
        chunkSize = 10;
        System.setProperty(Shares.LARGE_LIMIT_PROPERTY, "1000");
    }

    private <T extends AutoCloseable> T keep(T part) {
        held.add(part);
        return part;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : held.reversed()) {
            part.close();
        }
        held.clear();
        System.clearProperty(Shares.LARGE_LIMIT_PROPERTY);
    }

    /**
     * @param limit the number of takings that the whole node has room for
     */
    private void fill(int limit, String refusal, Taking taking) throws Exception {
        int taken = 0;
        String answer = taking.take(lab.getFirst());
        while (answer.isEmpty() && ++taken < limit) {
            answer = taking.take(lab.get(taken % lab.size()));
        }
        assertThat(answer).as("after %d takings", taken).contains(refusal);
        assertThat(taken).as("the capacity of a lone team").isGreaterThanOrEqualTo(limit * 3 / 4);
        for (String token : others) {
            assertThat(taking.take(token)).isEmpty();
        }
    }

    @Test
    @DisplayName("connections")
    void connections() throws Exception {
        start("limits.maxConnections=128");
        fill(128, FULL, token -> refusal(hello(token).read()));
    }

    @Test
    @DisplayName("memory of requests")
    void requestMemory() throws Exception {
        start(
                "limits.maxBatch=65KiB",
                "limits.maxFrame=129KiB",
                "limits.inboundPerConnection=1MiB",
                "limits.inbound=2MiB");
        byte[] frame =
                WireClient.frame(FrameKind.REQUEST, Method.WHO_AM_I, 1, null, new byte[60_000]);
        CompletableFuture<String> told = new CompletableFuture<>();
        for (int i = 0; i < 40; i++) {
            WireClient slow = connect(lab.get(i % lab.size()));
            slow.raw(Arrays.copyOf(frame, 100));
            var _ =
                    CompletableFuture.supplyAsync(
                                    () -> TestNode.unchecked(slow::trouble).getMessage(),
                                    Thread::startVirtualThread)
                            .thenAccept(told::complete);
        }
        assertThat(told)
                .succeedsWithin(TestNode.PATIENCE)
                .asString()
                .contains("used up for role lab");
        others.forEach(token ->
                node.http(token).post("/streams/default/s/records", new byte[60_000]).ok());
    }

    @Test
    @DisplayName("topic subscriptions")
    void subscriptions() throws Exception {
        start();
        fill(
                100,
                FULL,
                token ->
                        chunk(
                                connect(token),
                                Method.TOPIC_OPEN,
                                _ ->
                                        TopicOpenRequest.newBuilder()
                                                .setPattern("t" + correlation / 100)
                                                .build()));
    }

    @Test
    @DisplayName("unanswered topic requests")
    void topicRequests() throws Exception {
        start();
        byte[] record =
                ByteString.copyFrom(BatchBuilder.single(1, null, null, List.of())).toByteArray();
        fill(
                100,
                FULL,
                token -> {
                    String topic = "t" + correlation;
                    var _ =
                            call(
                                    connect(token),
                                    Method.TOPIC_OPEN,
                                    TopicOpenRequest.newBuilder()
                                            .setPattern(topic)
                                            .setResponds(true)
                                            .build());
                    try (WireClient asker = connect(token)) {
                        for (int i = 0; i < chunkSize; i++) {
                            asker.send(
                                    FrameKind.REQUEST,
                                    Method.TOPIC_ASK,
                                    ++correlation,
                                    TopicAskRequest.newBuilder()
                                            .setTopic(topic)
                                            .setTimeoutMs(3_600_000)
                                            .build(),
                                    record);
                        }
                        // A refusal of the requests arrives before this answer.
                        return refusal(
                                call(asker, Method.WHO_AM_I, WhoAmIRequest.getDefaultInstance()));
                    }
                });
    }

    @Test
    @DisplayName("open transactions")
    void transactions() throws Exception {
        start();
        node.http().post("/streams/default/s/records?atomic=true", "x").ok();
        TxOpenRequest open =
                TxOpenRequest.newBuilder().setGroup(partitionOf("_hadron/transactions")).build();
        WireClient probe = connect(node.adminToken());
        TestNode.until(() -> refusal(call(probe, Method.TX_OPEN, open)).isEmpty());
        fill(
                100,
                FULL,
                token -> {
                    WireClient client = connect(token);
                    long first =
                            call(client, Method.TX_OPEN, open).header(TxLease.parser()).getFirst();
                    long channel = correlation;
                    return chunk(
                            client,
                            Method.TX,
                            i ->
                                    TxRequest.newBuilder()
                                            .setChannel(channel)
                                            .setId(first + i)
                                            .setTimeoutMs(900_000)
                                            .setThen(TxRequest.Then.TELL)
                                            .build());
                });
    }

    @Test
    @Tag("campaign")
    void theLargestSharesHoldTheirWholeLimit() throws Exception {
        chunkSize = 1_000;
        System.clearProperty(Shares.LARGE_LIMIT_PROPERTY);
        subscriptions();
        close();
        topicRequests();
        close();
        transactions();
        close();
        fillTickets(10_000);
    }

    @Test
    @DisplayName("sessions that copy a pipeline")
    void copySessions() throws Exception {
        start();
        node.apply("Pipeline", "p", "input: s, stages: [{name: a}]");
        for (String token : others) {
            TestNode.until(() -> !export(token, 1, 0).hasFailure());
        }
        for (int session = 1; session < 20; session++) {
            assertThat(export(lab.get(session % lab.size()), session, 0).hasFailure()).isFalse();
        }
        assertThat(export(lab.getFirst(), 1, 1).getFailure().getMessage())
                .contains("must begin again");
        for (String token : others) {
            assertThat(export(token, 1, 1).hasFailure()).isFalse();
        }
    }

    private StatePage export(String token, long session, long call) throws Exception {
        var question =
                StateQuestion.newBuilder()
                        .setGroup(partitionOf("s"))
                        .setName("p")
                        .setSession(session)
                        .setCall(call)
                        .setStep(StateStep.STATE_READ);
        return call(
                        connect(token),
                        Method.STATE_EXPORT,
                        StateExportRequest.newBuilder().addQuestions(question).build())
                .header(StateExportResponse.parser())
                .getPages(0);
    }

    @Test
    @DisplayName("HTTP requests in progress")
    void httpRequests() throws Exception {
        start("admin.maxConnections=100");
        fill(90, FULL, token -> follow(token, "s"));
    }

    @Test
    @DisplayName("memory of HTTP requests")
    void httpMemory() throws Exception {
        start();
        fill(64, "share of the memory", token -> upload(token, 1 << 19));
        others.forEach(token -> node.http(token).post("/streams/default/s/records", "x").ok());
    }

    @Test
    void aSecondTeamUploadsLargeRecordsBesideAFullOne() throws Exception {
        start();
        node.http(others.getFirst()).post("/streams/default/s/records", "x").ok();
        fill(20, "share of the memory", token -> upload(token, 1_000_000));
        others.forEach(token ->
                node.http(token).post("/streams/default/s/records", new byte[1_000_000]).ok());
    }

    @Test
    @DisplayName("credentials in use over HTTP")
    void httpClients() throws Exception {
        start();
        // The tokens come first, so that the open connections see no change of rights.
        Iterator<String> fresh =
                Stream.generate(() -> node.token("lab")).limit(256).toList().iterator();
        fill(256, FULL, token -> follow(lab.contains(token) ? fresh.next() : token, "s"));
    }

    @Test
    @DisplayName("followers over HTTP")
    void followers() throws Exception {
        start();
        node.apply("Stream", "wide", "partitions: 56");
        fill(192, "followers as its memory allows for role lab", token -> follow(token, "wide"));
    }

    @Test
    @DisplayName("tickets")
    void tickets() throws Exception {
        fillTickets(1_000);
    }

    private void fillTickets(int limit) throws Exception {
        start();
        node.apply("Group", "g", "stream: s, maxInFlight: 20000");
        node.http()
                .with("Content-Type", "application/x-ndjson")
                .post("/streams/default/s/records", "{\"value\": \"x\"}\n".repeat(limit + 2_000))
                .ok();
        fill(
                40,
                FULL,
                token -> {
                    for (int wanted = limit / 40; wanted > 0; ) {
                        Reply reply =
                                node.http(token)
                                        .post(
                                                "/groups/default/g/receive?lease=1h&wait=60s&max="
                                                        + wanted);
                        if (reply.status() != 200 || reply.json().isEmpty()) {
                            return reply.text();
                        }
                        wanted -= reply.json().size();
                    }
                    return "";
                });
    }

    private String follow(String token, String stream) throws IOException {
        return begin(token, "GET", stream, "Accept: text/event-stream");
    }

    @Test
    @DisplayName("large HTTP heads")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
    void largeHeads() throws Exception {
        start();
        byte[] head =
                ("GET /health HTTP/1.1\r\nCookie: " + "x".repeat(30_000) + "\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8);
        fill(
                160,
                "closed",
                token -> {
                    InetAddress from =
                            InetAddress.ofLiteral("127.0.0." + (3 + others.indexOf(token)));
                    Socket socket =
                            keep(
                                    new Socket(
                                            InetAddress.getLoopbackAddress(),
                                            node.adminPort(),
                                            from,
                                            0));
                    try {
                        socket.getOutputStream().write(head);
                        return socket.getInputStream().read() < 0 ? "closed" : "";
                    } catch (SocketException reset) {
                        return "closed";
                    }
                });
    }

    /** Announces a body, and never sends it. */
    private String upload(String token, int bytes) throws IOException {
        return begin(token, "POST", "s", "Expect: 100-continue\r\nContent-Length: " + bytes);
    }

    private String begin(String token, String method, String stream, String headers)
            throws IOException {
        Socket socket = keep(new Socket(InetAddress.getLoopbackAddress(), node.adminPort()));
        socket.setSoTimeout((int) TestNode.PATIENCE.toMillis());
        String head =
                "%s /api/v1/streams/default/%s/records HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%s\r\n\r\n"
                        .formatted(method, stream, token, headers);
        socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
        var answer =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        return answer.readLine().matches("HTTP/1.1 [12]00.*")
                ? ""
                : answer.lines().filter(line -> line.contains("message")).findFirst().orElseThrow();
    }

    private WireClient hello(String token) throws IOException {
        WireClient client = keep(new WireClient(node.port()));
        client.socket().setSoTimeout((int) TestNode.PATIENCE.toMillis());
        client.send(
                FrameKind.HELLO,
                null,
                0,
                Hello.newBuilder()
                        .setMinVersion(1)
                        .setMaxVersion(1)
                        .setHeartbeatMs(60_000)
                        .setMissedBeats(5)
                        .setToken(ByteString.copyFromUtf8(token))
                        .build());
        return client;
    }

    private WireClient connect(String token) throws Exception {
        WireClient client = hello(token);
        assertThat(refusal(client.read())).isEmpty();
        return client;
    }

    private WireClient.Frame call(WireClient client, Method method, MessageLite header)
            throws Exception {
        client.send(FrameKind.REQUEST, method, ++correlation, header);
        return client.read();
    }

    private String chunk(WireClient client, Method method, LongFunction<MessageLite> header)
            throws Exception {
        for (int i = 0; i < chunkSize; i++) {
            client.send(FrameKind.REQUEST, method, ++correlation, header.apply(i));
        }
        String refusal = "";
        for (int i = 0; i < chunkSize && refusal.isEmpty(); i++) {
            refusal = refusal(client.read());
        }
        return refusal;
    }

    private static String refusal(WireClient.Frame frame) throws Exception {
        return frame.kind() == FrameKind.ERROR ? frame.failure().getMessage() : "";
    }

    private long partitionOf(String stream) throws Exception {
        return call(
                        connect(node.adminToken()),
                        Method.METADATA,
                        MetadataRequest.newBuilder().addStreams(stream).build())
                .header(MetadataResponse.parser())
                .getStreams(0)
                .getPartitions(0)
                .getGroup();
    }
}
