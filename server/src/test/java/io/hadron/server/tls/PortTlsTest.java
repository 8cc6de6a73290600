package io.hadron.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.proto.tls.TlsFiles;
import io.hadron.proto.tls.TlsMaterial;
import io.hadron.proto.tls.TlsVersions;
import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.TlsConfig.Clients;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Handshakes with both engines: admission, limits and bad input. */
@Tag("slow")
class PortTlsTest {
    @TempDir static Path temporary;
    private static CertificateFolder folder;

    private volatile Instant now = Instant.now();

    @BeforeAll
    static void createCertificates() throws IOException {
        folder = TestTls.create(temporary);
    }

    private ServedCertificate served(SslProvider provider, Clients clients) throws IOException {
        return new ServedCertificate(
                "listen.tls", TestTls.config(folder, clients), provider, () -> now);
    }

    private static SSLContext showing(String client) throws IOException {
        TlsMaterial own =
                TlsFiles.read(
                                folder.clientCertificate(client),
                                folder.clientKey(client),
                                folder.authority())
                        .parse();
        return TestTls.jdk(
                SslContextBuilder.forClient()
                        .keyManager(own.key(), own.chain())
                        .trustManager(own.authorities()));
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENSSL", "JDK"})
    void asksForClientCertificatesAsSet(SslProvider provider) throws Exception {
        folder.create(List.of(), List.of("old"), now.minus(Duration.ofDays(2)), Duration.ofDays(1));
        try (LabelPort none = new LabelPort(served(provider, Clients.NONE));
                LabelPort optional = new LabelPort(served(provider, Clients.OPTIONAL));
                LabelPort required = new LabelPort(served(provider, Clients.REQUIRED));
                Socket plain = TestTls.plain(none.port)) {
            assertThat(LabelPort.ask(plain)).isEqualTo("is PLAIN");
            assertThat(none.ask(showing("old"))).isEqualTo("is TLS");
            assertThat(optional.ask(TestTls.trusting(folder))).isEqualTo("is TLS");
            assertThatThrownBy(() -> optional.ask(showing("old"))).isInstanceOf(SSLException.class);
            assertThatThrownBy(() -> required.ask(TestTls.trusting(folder)))
                    .hasMessageContaining("certificate");
            SSLContext resuming = showing("app");
            assertThat(required.ask(resuming)).isEqualTo("is TLS");
            assertThat(required.ask(resuming)).isEqualTo("is TLS");
            now = now.plus(Duration.ofDays(400));
            assertThatThrownBy(() -> required.ask(resuming)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aBusyWorkerDelaysTheHandshakeButNotTheEventLoop() throws Exception {
        SslContext context = served(SslProvider.OPENSSL, Clients.NONE).offer().context();
        Queue<Runnable> worker = new ArrayDeque<>();
        EmbeddedChannel channel = new EmbeddedChannel();
        SslHandler tls = context.newHandler(channel.alloc());
        channel.pipeline().addLast(new WorkerHandshake(channel, tls, worker::add));
        channel.writeInbound(Unpooled.wrappedBuffer(clientHello(1)));
        assertThat(tls.engine().getHandshakeStatus()).isEqualTo(HandshakeStatus.NOT_HANDSHAKING);

        worker.remove().run();
        assertThat(tls.engine().getHandshakeStatus()).isEqualTo(HandshakeStatus.NEED_UNWRAP);
        channel.runPendingTasks();
        assertThat(worker).isEmpty();
        assertThat(channel.finishAndReleaseAll()).as("the node has answered").isTrue();
        assertThat(ReferenceCountUtil.refCnt(tls.engine())).isZero();
    }

    @Test
    void endsAHandshakeThatStalls() throws Exception {
        try (LabelPort port =
                        new LabelPort(
                                new PortTls(
                                        ConfigLoader.parse(
                                                "test", "network: {handshakeTimeout: 50ms}"),
                                        null,
                                        Map.of(),
                                        false));
                Socket stalled = TestTls.plain(port.port)) {
            stalled.getOutputStream().write(TlsVersions.HANDSHAKE_RECORD);
            assertThat(stalled.getInputStream().read()).isEqualTo(-1);
            assertThat(port.tls.failedHandshakes()).isOne();
        }
    }

    @Test
    void boundsTheNumberAndMemoryOfHandshakes() throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try (LabelPort port = new LabelPort(served(SslProvider.OPENSSL, Clients.NONE))) {
            for (int i = 0; i < OpenHandshakes.LIMIT + 10; i++) {
                stalled.add(TestTls.plain(port.port));
                stalled.getLast().getOutputStream().write(TlsVersions.HANDSHAKE_RECORD);
            }
            TestTls.await().until(() -> port.tls.failedHandshakes() == 10);
            assertThat(port.tls.openHandshakes()).isEqualTo(OpenHandshakes.LIMIT);
            assertThat(port.memory.metric().usedDirectMemory()).isLessThan(1 << 20);
            for (Socket socket : stalled) {
                socket.close();
            }
            TestTls.await().until(() -> port.tls.openHandshakes() == 0);
            assertThat(port.ask(TestTls.trusting(folder))).isEqualTo("is TLS");
        }
    }

    @Test
    void theBusiestAddressMakesRoom() {
        OpenHandshakes<Integer> open = new OpenHandshakes<>(() -> OpenHandshakes.LIMIT);
        for (int i = 0; i < OpenHandshakes.LIMIT; i++) {
            assertThat(open.begin(i == 0 ? "slow" : "busy", i, 0)).isNull();
        }
        assertThat(open.begin("busy", -1, 1)).isEqualTo(-1);
        assertThat(open.begin("other", -2, 1)).isEqualTo(1);
        assertThat(open.begin("busy", -3, OpenHandshakes.PATIENCE_NANOS)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENSSL", "JDK"})
    void anIncompleteRecordPinsNoReceiveBuffer(SslProvider provider) throws Exception {
        byte[] begun = {0x17, 3, 3, 0x10, 0, 1, 2, 3};
        for (int length : new int[] {2, begun.length}) {
            try (LabelPort port = new LabelPort(served(provider, Clients.NONE));
                    Socket plain = TestTls.plain(port.port)) {
                LabelPort.ask(TestTls.over(plain, TestTls.trusting(folder), "localhost"));
                plain.getOutputStream().write(begun, 0, length);
                // The only event loop has read those bytes when it has served another connection.
                port.ask(TestTls.trusting(folder));
                TestTls.await().until(() -> port.memory.metric().usedDirectMemory() < 64 << 10);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENSSL", "JDK"})
    void survivesDamagedClientHellos(SslProvider provider) throws Exception {
        long seed = Long.getLong("hadron.fuzz.seed", 1);
        int rounds = Integer.getInteger("hadron.fuzz.rounds", 100);
        System.out.println("ClientHello seed " + seed);
        Random random = new Random(seed);
        byte[] hello = clientHello(seed);
        try (LabelPort port = new LabelPort(served(provider, Clients.NONE))) {
            for (int round = 0; round < rounds; round++) {
                byte[] bytes =
                        Arrays.copyOf(
                                hello,
                                random.nextInt(4) == 0
                                        ? 2 + random.nextInt(2 * hello.length)
                                        : hello.length);
                for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
                    bytes[1 + random.nextInt(1 + random.nextInt(bytes.length - 1))] =
                            (byte) random.nextInt();
                }
                try (Socket socket = TestTls.plain(port.port)) {
                    socket.getOutputStream().write(bytes);
                    socket.shutdownOutput();
                    assertThat(socket.getInputStream())
                            .asString(StandardCharsets.ISO_8859_1)
                            .doesNotContain("is PLAIN");
                }
            }
            assertThat(port.ask(TestTls.trusting(folder))).isEqualTo("is TLS");
            TestTls.await()
                    .untilAsserted(() -> {
                        assertThat(port.tls.failedHandshakes()).isEqualTo(rounds);
                        assertThat(port.tls.openHandshakes()).isZero();
                        assertThat(port.memory.metric().usedDirectMemory())
                                .isLessThan(4096); // BoringSSL keeps the chain
                    });
        }
    }

    private static byte[] clientHello(long seed) throws Exception {
        SecureRandom repeatable = SecureRandom.getInstance("SHA1PRNG");
        repeatable.setSeed(Long.toString(seed).getBytes(StandardCharsets.US_ASCII));
        SSLEngine engine =
                TestTls.jdk(
                                SslContextBuilder.forClient()
                                        .trustManager(folder.authority().toFile())
                                        .secureRandom(repeatable))
                        .createSSLEngine("a.test", 1);
        engine.setUseClientMode(true);
        ByteBuffer out = ByteBuffer.allocate(32 << 10);
        engine.wrap(ByteBuffer.allocate(0), out);
        return Arrays.copyOf(out.array(), out.position());
    }

    @Test
    void aProbeThatClosesAfterTheHandshakeIsNoFailure() throws Exception {
        try (LabelPort port = new LabelPort(served(SslProvider.OPENSSL, Clients.NONE));
                Socket plain = TestTls.plain(port.port)) {
            TestTls.over(plain, TestTls.trusting(folder), "localhost").startHandshake();
            plain.shutdownOutput();
            TestTls.await().until(() -> port.tls.openHandshakes() == 0);
            assertThat(port.tls.failedHandshakes()).isZero();
        }
    }
}
