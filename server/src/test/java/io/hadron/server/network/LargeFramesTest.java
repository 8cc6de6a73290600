package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.server.config.ConfigLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAccumulator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With a receive buffer that grows with the frames, large frames fall to a tenth of their rate. */
class LargeFramesTest {
    private static final int LARGE = 1 << 20;
    private static final int BYTES_IN_FLIGHT = 8 << 20;
    private static final int TOTAL_BYTES = 32 << 20;

    private final EchoHandler handler = new EchoHandler();
    private final LongAccumulator largestRead = new LongAccumulator(Math::max, 0);
    private long correlation;

    @ParameterizedTest
    @EnumSource(Transport.class)
    void largeFramesDoNotEnlargeTheReceiveBuffer(Transport transport) throws Exception {
        PooledBuffers buffers = new PooledBuffers(2);
        NetworkServer server =
                NetworkServer.start(
                        new NodePorts(ConfigLoader.parse("test", "listen: {port: 0}")),
                        new NetworkContext(
                                ConfigLoader.parse(
                                        "test",
                                        "{listen: {port: 0}, network: {receiveBuffer: 16KiB}}"),
                                new NodeGreeting("c-1", "n-1", "0.1"),
                                handler,
                                new NetworkEvents() {
                                    @Override
                                    public void received(int bytes) {
                                        largestRead.accumulate(bytes);
                                    }
                                }),
                        buffers,
                        transport);
        try (WireClient client = WireClient.greeted(server.port())) {
            echo(client, LARGE, TOTAL_BYTES);
            assertThat(largestRead.get()).isBetween(1L, 16L << 10);
        } finally {
            server.close();
        }
        assertThat(buffers.usedBytes()).isZero();
    }

    private void echo(WireClient client, int frameBytes, int totalBytes) throws Exception {
        int count = totalBytes / frameBytes;
        Semaphore window = new Semaphore(BYTES_IN_FLIGHT / frameBytes);
        Thread sender =
                Thread.ofPlatform().start(() -> send(client, new byte[frameBytes], count, window));
        for (int i = 0; i < count; i++) {
            assertThat(client.read().payload()).hasSize(frameBytes);
            window.release();
        }
        sender.join();
    }

    private void send(WireClient client, byte[] payload, int count, Semaphore window) {
        try {
            for (int i = 0; i < count; i++) {
                window.acquireUninterruptibly();
                client.send(FrameKind.REQUEST, Method.PRODUCE, ++correlation, null, payload);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
