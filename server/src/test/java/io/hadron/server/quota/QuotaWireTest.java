package io.hadron.server.quota;

import static io.hadron.server.auth.SecuredNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.client.Event;
import io.hadron.client.admin.ChangeSet;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.ProduceRequest;
import io.hadron.proto.wire.Welcome;
import io.hadron.server.auth.SecuredNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotas as a client meets them that does not hold back by itself. */
@Tag("slow")
class QuotaWireTest {
    /** The node's memory for requests holds only one such record. */
    private static final byte[] LARGE = new byte[600 << 10];

    private static SecuredNode node;
    private static long stored;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node =
                SecuredNode.start(
                        folder,
                        Map.of(
                                "HADRON_NETWORK_HEARTBEAT", "30s",
                                "HADRON_LIMITS_MAX_BATCH", "900KiB",
                                "HADRON_LIMITS_MAX_FRAME", "1MiB",
                                "HADRON_LIMITS_INBOUND_PER_CONNECTION", "1MiB",
                                "HADRON_LIMITS_INBOUND", "1MiB"));
        node.apply(
                "{kind: Stream, metadata: {name: s}, spec: {partitions: 1, maxRecordSize: 800KiB}}");
        stored = node.admin().publisher("s").publish(Event.record(null, LARGE)).offset();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void quota(String role, String fields) {
        node.apply(
                "{kind: Role, metadata: {name: "
                        + role
                        + "}, spec: {cluster: admin, quota: {"
                        + fields
                        + "}}}");
    }

    private static WireClient greet(SecuredNode target, String token) throws IOException {
        WireClient client = new WireClient(target.port());
        client.socket().setSoTimeout(60_000);
        client.send(
                FrameKind.HELLO,
                null,
                0,
                Hello.newBuilder()
                        .setMinVersion(1)
                        .setMaxVersion(1)
                        .setToken(ByteString.copyFromUtf8(token))
                        .build());
        return client;
    }

    private static long partition(WireClient client) throws Exception {
        client.send(
                FrameKind.REQUEST,
                Method.METADATA,
                99,
                MetadataRequest.newBuilder().addStreams("default/s").build());
        return client.read()
                .header(MetadataResponse.parser())
                .getStreams(0)
                .getPartitions(0)
                .getGroup();
    }

    private static byte[] produce(long correlation, long partition) {
        ByteBuffer batch = BatchBuilder.single(System.currentTimeMillis(), null, LARGE, List.of());
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        return WireClient.frame(
                FrameKind.REQUEST,
                Method.PRODUCE,
                correlation,
                ProduceRequest.newBuilder().setGroup(partition).setTimeoutMs(30_000).build(),
                bytes);
    }

    private static Failure cause(WireClient client) throws Exception {
        Failure told = client.trouble();
        return told.getCode() == 0 ? cause(client) : told;
    }

    @Test
    void aSocketInDebtWaitsWithoutMemory() throws Exception {
        quota("flood", "publish: 1KiB");
        try (WireClient client = greet(node, node.token("flood", "flood"))) {
            assertThat(client.welcome().getPublishRate()).isEqualTo(1024);
            long partition = partition(client);
            byte[] second = produce(2, partition);
            client.raw(produce(1, partition));
            client.raw(Arrays.copyOf(second, 1_000));
            Failure told = cause(client);
            assertThat(told.getCode()).isEqualTo(ErrorCode.OVERLOADED.number());
            assertThat(told.getMessage()).contains("token:flood", "publish quota of 1KiB");
            until(() ->
                    node.page("/metrics", node.adminToken())
                            .matches("(?s).*\nhadron_quota_publish_delays_total\\S* [2-9].*"));
            node.admin().publisher("s").publish(Event.record(null, LARGE));
            assertThat(node.page("/metrics", node.adminToken()))
                    .containsPattern("\nhadron_quota_callers_slowed\\S* 1");
            quota("flood", "");
            client.raw(Arrays.copyOfRange(second, 1_000, second.length));
            WireClient.Frame answer;
            do {
                answer = client.read();
                assertThat(answer.kind()).isEqualTo(FrameKind.RESPONSE);
            } while (answer.head().correlation() != 2);
        }
    }

    /** A stall before the pause ends a connection too, so one survivor is the proof. */
    @Test
    void aSocketInDebtOutlivesTheHeartbeat(@TempDir Path folder) throws Exception {
        try (SecuredNode hasty =
                SecuredNode.start(folder, Map.of("HADRON_NETWORK_HEARTBEAT", "1s"))) {
            hasty.apply("{kind: Role, metadata: {name: flood}, spec: {quota: {publish: 1KiB}}}");
            byte[] first = produce(1, 1);
            byte[] second = Arrays.copyOf(produce(2, 1), 1_000);
            until(() -> {
                try (WireClient client =
                        greet(hasty, hasty.token(UUID.randomUUID().toString(), "flood"))) {
                    client.raw(first);
                    client.raw(second);
                    // The news come every 400 ms.
                    for (int news = 0; news < 11; ) {
                        news += client.trouble().getQuota().getHold() ? 1 : 0;
                    }
                    return true;
                } catch (IOException closed) {
                    return false;
                }
            });
        }
    }

    @Test
    void fetchesWaitEvenIfTheyBeganTogetherOrOnANewConnection() throws Exception {
        quota("fetch", "consume: 1KiB");
        String token = node.token("fetch", "fetch");
        FetchRequest fetch;
        try (WireClient first = greet(node, token)) {
            first.welcome();
            fetch =
                    FetchRequest.newBuilder()
                            .setGroup(partition(first))
                            .setOffset(stored)
                            .setMaxBytes(1)
                            .build();
            first.send(FrameKind.REQUEST, Method.FETCH, 1, fetch);
            first.send(FrameKind.REQUEST, Method.FETCH, 2, fetch);
            assertThat(first.read().payload()).hasSizeGreaterThan(LARGE.length);
            assertThat(cause(first).getMessage()).contains("consume quota");
        }
        try (WireClient second = greet(node, token)) {
            second.welcome();
            second.send(FrameKind.REQUEST, Method.FETCH, 1, fetch);
            assertThat(cause(second).getMessage()).contains("consume quota");
            quota("fetch", "consume: 1GiB");
            assertThat(second.read().payload()).hasSizeGreaterThan(LARGE.length);
        }
    }

    @Test
    void connectionsAboveTheLargestQuotaAreRefused() throws Exception {
        quota("one", "connections: 1");
        quota("two", "connections: 2");
        String token = node.token("many", "one", "two", "viewer");
        try (WireClient first = greet(node, token);
                WireClient second = greet(node, token)) {
            assertThat(List.of(first.read().kind(), second.read().kind()))
                    .containsOnly(FrameKind.WELCOME);
            try (WireClient third = greet(node, token)) {
                Failure refusal = third.read().failure();
                assertThat(refusal.getCode()).isEqualTo(ErrorCode.OVERLOADED.number());
                assertThat(refusal.getMessage()).contains("token:many", "2 connections");
            }
        }
        until(() -> {
            try (WireClient next = greet(node, token)) {
                return next.read().kind() == FrameKind.WELCOME;
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"open, ERROR", "mixed, WELCOME"})
    void onlyMixedAdmitsAConnectionBeyondTheQuota(
            String mode, FrameKind beyond, @TempDir Path folder) throws Exception {
        try (SecuredNode weak = SecuredNode.start(folder, Map.of("HADRON_SECURITY_MODE", mode))) {
            var role =
                    ChangeSet.of(
                            "role.yaml",
                            "{kind: Role, metadata: {name: one}, spec: {cluster: view, quota: {publish: 1KiB, connections: 1}}}");
            weak.admin().admin().apply(role);
            String token = weak.token("one", "one");
            try (WireClient first = greet(weak, token)) {
                assertThat(first.read().header(Welcome.parser()).getPublishRate()).isEqualTo(1024);
                try (WireClient second = greet(weak, token)) {
                    assertThat(second.read().kind()).isEqualTo(beyond);
                }
            }
        }
    }
}
