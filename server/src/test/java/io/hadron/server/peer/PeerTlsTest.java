package io.hadron.server.peer;

import static io.hadron.server.peer.PeerNetworkTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Payload;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.TermKind;
import io.hadron.server.config.ConfigLoader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("scaled")
class PeerTlsTest {
    private static final PeerMessage ENTRIES =
            new PeerMessage.CopiedEntries(2, 1, 1, 0, 9, TermKind.BATCH);

    private final long seed = Long.getLong("hadron.fuzz.seed", 1);
    private final Random random = new Random(seed);
    private final List<Watched> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(Watched::close);
        for (Watched node : nodes) {
            await("bytes in use, seed " + seed, () -> node.buffers.usedBytes() == 0);
        }
    }

    /** Each letter stands for a secret; the node's own comes first. */
    @ParameterizedTest
    @CsvSource({
        "open, a, mixed, a",
        "mixed, a, open, a",
        "mixed, a, required, a",
        "required, a, mixed, a",
        "required, ab, required, a",
        "required, ab, required, ba",
        "required, b, required, ba",
        "open, ab, open, ba"
    })
    void neighbouringModesAndSecretsConnect(
            String dialer, String itsSecrets, String dialed, String secrets) throws IOException {
        connect(node(dialer, itsSecrets), node(dialed, secrets));
    }

    @ParameterizedTest
    @CsvSource({
        "open, a, required, a, needs mixed or required",
        "mixed, a, open, b, the node keys differ",
        "required, ba, required, a, the node keys differ",
        "required, a, required, ba, the node keys differ",
        "open, ba, open, a, another cluster.secret"
    })
    void aMisfitIsNamed(
            String dialer, String itsSecrets, String dialed, String secrets, String words)
            throws IOException {
        Watched one = node(dialer, itsSecrets);
        Watched two = node(dialed, secrets);
        two.begin(1, one.place(1));
        one.begin(1, two.place(1));

        await(
                words,
                () ->
                        one.network.states().values().stream()
                                .anyMatch(state -> state.refusal().contains(words)));
        assertThat(one.events).isEmpty();
        assertThat(two.events).isEmpty();
    }

    @Test
    void messagesArriveWholeAndInOrder() throws IOException {
        Watched one = node("required", "a");
        Watched two = node("required", "a");
        connect(one, two);
        int large = 20 << 20;
        List<Watched.Heard> sent = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            sent.add(send(one, two, i == 200 ? large : 1 + random.nextInt(40_000)));
        }

        await("all messages", () -> two.heard.size() == sent.size());
        assertThat(two.heard).as("seed %s", seed).isEqualTo(sent);
    }

    @Test
    void aProcessThatIsGoneIsToldApartFromBothSides() throws IOException {
        for (int gone = 0; gone < 2; gone++) {
            List<Watched> pair = List.of(node("required", "a"), node("required", "a"));
            connect(pair.get(0), pair.get(1));
            Watched ended = pair.get(gone);
            Watched left = pair.get(1 - gone);
            send(left, ended, 12 << 20);

            ended.close();

            await("the verdict", () -> left.events.contains("gone " + ended.node()));
        }
    }

    @Test
    void damagedFirstBytesEndOnlyTheirConnection() throws Exception {
        Watched one = node("mixed", "a");
        Watched two = node("mixed", "a");
        connect(one, two);
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);

        for (int round = Integer.getInteger("hadron.fuzz.rounds", 100); round > 0; round--) {
            byte[] bytes = Arrays.copyOf(hello.array(), 1 + random.nextInt(2 * hello.position()));
            bytes[random.nextInt(1 + random.nextInt(bytes.length))] = (byte) random.nextInt();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), two.network.port())) {
                socket.setSoTimeout(60_000);
                socket.getOutputStream().write(bytes);
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            } catch (SocketException reset) {
                // A reset ends the connection, too.
            }
        }

        send(one, two, 10);
        await("a message, seed " + seed, () -> two.heard.size() == 1);
        assertThat(two.events).as("seed %s", seed).containsExactly("up 1 1");
    }

    private Watched node(String mode, String secrets) throws IOException {
        String yaml =
                """
                security: {mode: %s}
                cluster: {secret: '%s', otherSecret: '%s'}
                peer: {port: 0, %s}
                """
                        .formatted(
                                mode,
                                secrets.substring(0, 1).repeat(32),
                                secrets.substring(1).repeat(32),
                                Watched.PATIENT);
        nodes.add(new Watched(nodes.size() + 1, ConfigLoader.parse("test", yaml)));
        return nodes.getLast();
    }

    private static void connect(Watched one, Watched two) {
        two.begin(1, one.place(1));
        one.begin(1, two.place(1));
        await("a connection", () -> one.network.isUp(two.node()) && two.network.isUp(one.node()));
    }

    private Watched.Heard send(Watched from, Watched to, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        Payload payload = from.buffers.allocate(size);
        payload.bytes().put(bytes);
        from.network.send(to.node(), 1, ENTRIES, List.of(payload));
        from.network.flush();
        return new Watched.Heard(from.node(), 1, ENTRIES, size, ByteBuffer.wrap(bytes).hashCode());
    }
}
