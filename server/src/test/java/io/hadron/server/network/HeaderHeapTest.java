package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.fixtures.time.Patience;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.StateInstall;
import io.hadron.proto.wire.StateInstallRequest;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.fixture.InProcessNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeaderHeapTest {
    private static final long MIB = 1L << 20;

    private static SettleRequest acks(int count, Settlement each) {
        return SettleRequest.newBuilder()
                .addAllSettlements(Collections.nCopies(count, each))
                .build();
    }

    private static SettleRequest emptyAcks(long count) {
        return acks(Math.toIntExact(count), Settlement.getDefaultInstance());
    }

    private static long heapOf(Message header) throws IOException {
        return HeaderHeap.of(ByteBuffer.wrap(header.toByteArray()), header.getDescriptorForType());
    }

    private static long heapOf(String hex) throws IOException {
        return HeaderHeap.of(
                ByteBuffer.wrap(HexFormat.of().parseHex(hex)), SettleRequest.getDescriptor());
    }

    @Test
    void theLargestRequestsOfClientsFitOnASmallNode() throws IOException {
        long limit = HeaderHeap.limit(64 * MIB);
        Settlement ack = Settlement.newBuilder().setDelivery(MIB).addRanges(7).addRanges(1).build();
        StateInstall pages =
                StateInstall.newBuilder().setData(ByteString.copyFrom(new byte[8_000_000])).build();

        for (long bytes :
                new long[] {
                    heapOf(acks(ConsumerLimits.MAX_SETTLE_ITEMS, ack)),
                    heapOf(StateInstallRequest.newBuilder().addInstalls(pages).build())
                }) {
            assertThat(Shares.allows(new Team("role shop"), bytes, bytes, limit)).isTrue();
        }
    }

    @Test
    void nestedNumbersAndUnknownFieldsCount() throws IOException {
        Settlement numbers =
                Settlement.newBuilder().addAllRanges(Collections.nCopies(1_000, 1L)).build();
        assertThat(heapOf(acks(1, numbers))).isGreaterThan(1_000 * Long.BYTES);
        // Field 15, and then the channel with another type than its own.
        assertThat(heapOf("7800")).isGreaterThan(300);
        assertThat(heapOf("0800")).isGreaterThan(300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7b7c", "1205", "12023a05", "00", "0f"})
    void aMalformedHeaderHasNoEstimate(String hex) {
        assertThatIOException().isThrownBy(() -> heapOf(hex));
    }

    @Test
    void largeHeadersWaitBeforeTheyFillAnEighthOfTheHeap() {
        InboundBudget budget = new InboundBudget(256 * MIB, 256 * MIB);
        int accepted = 0;
        for (int i = 0; i < 32; i++) {
            InboundBudget.Account account = budget.open(64 * MIB);
            accepted += account.tryReserve(account.weigh(8 * MIB, 8 << 20)) ? 1 : 0;
        }
        assertThat(accepted).isEqualTo(4);
    }

    @Test
    void aNodeRefusesMillionsOfTinyFieldsAndServesOn() throws Exception {
        try (var node = new InProcessNode();
                WireClient wire = WireClient.greeted(node.port())) {
            wire.send(FrameKind.REQUEST, Method.SETTLE, 1, emptyAcks(4_000_000));
            Failure refusal = wire.read().failure();
            assertThat(refusal.getCode()).isEqualTo(ErrorCode.FRAME_TOO_LARGE.number());
            assertThat(refusal.getMessage()).contains("too many fields");

            wire.send(FrameKind.REQUEST, Method.METADATA, 2, MetadataRequest.getDefaultInstance());
            assertThat(wire.read().kind()).isEqualTo(FrameKind.RESPONSE);
        }
    }

    @Test
    void requestsHoldTheirHeapUntilTheAnswerOrTheEndOfTheConnection() throws Exception {
        EchoHandler handler = new EchoHandler();
        handler.hold = true;
        var config = ConfigLoader.parse("test", "listen: {port: 0}");
        var context =
                new NetworkContext(
                        config, new NodeGreeting("c-1", "n-1", "0.1"), handler, NetworkEvents.NONE);
        SettleRequest large = emptyAcks(context.headers().limit() / 3 * 2 / heapOf(emptyAcks(1)));
        NetworkServer server =
                NetworkServer.start(new NodePorts(config), context, new PooledBuffers(2));
        try {
            try (WireClient wire = WireClient.greeted(server.port())) {
                wire.send(FrameKind.REQUEST, Method.SETTLE, 1, large);
                wire.send(FrameKind.REQUEST, Method.SETTLE, 2, large);
                assertThat(wire.read().failure().getCode())
                        .isEqualTo(ErrorCode.OVERLOADED.number());

                handler.answer(handler.held.remove());
                assertThat(wire.read().kind()).isEqualTo(FrameKind.RESPONSE);
                Patience.await().until(() -> context.headers().used() == 0);

                wire.send(FrameKind.REQUEST, Method.SETTLE, 3, large);
                Patience.await().until(() -> !handler.held.isEmpty());
            }
            Patience.await().until(() -> context.headers().used() == 0);
            handler.held.remove().release();
        } finally {
            server.close();
        }
    }
}
