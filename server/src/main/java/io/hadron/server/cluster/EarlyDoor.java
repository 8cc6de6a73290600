package io.hadron.server.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.control.session.Failures;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.JoinBody;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.JoinResponse;
import io.hadron.server.network.NodePorts;
import io.hadron.server.nodekey.NodeKey;
import io.hadron.server.tls.OpenHandshakes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the broker port while this node waits for a majority, so that waiting members can find
 * each other. Closes the connections of all other clients, as if the port were not open yet.
 */
final class EarlyDoor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EarlyDoor.class);
    private static final int MAX_GUESTS = 64;
    private static final int READ_MS = 5_000;
    private static final int VISIT_MS = 30_000;
    private static final int MAX_FRAME_BYTES = 32 << 10;
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int TLS_HEADER_BYTES = 5;

    /** The entry of a ClientHello for the nodes' server name: type, length and name. */
    private static final String NODE_NAME =
            "\0\0" + (char) NodeKey.SERVER_NAME.length() + NodeKey.SERVER_NAME;

    private final NodePorts ports;
    private final ServerSocket port;
    private final JoinProofs proofs;
    private final UUID cluster;
    private final Whereabouts whereabouts;
    private final OpenHandshakes<Socket> guests = new OpenHandshakes<>(() -> MAX_GUESTS);

    private EarlyDoor(NodePorts ports, JoinProofs proofs, UUID cluster, Whereabouts whereabouts)
            throws IOException {
        this.ports = ports;
        this.port = ports.openBrokerEarly();
        this.proofs = proofs;
        this.cluster = cluster;
        this.whereabouts = whereabouts;
    }

    /**
     * Opens the port.
     *
     * @throws IOException if the port cannot be bound
     */
    static EarlyDoor open(NodePorts ports, JoinProofs proofs, UUID cluster, Whereabouts whereabouts)
            throws IOException {
        EarlyDoor door = new EarlyDoor(ports, proofs, cluster, whereabouts);
        Thread.ofVirtual().name("early-door").start(door::accept);
        return door;
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                Socket guest = port.accept();
                Socket loser = guests.begin(host(guest), guest, System.nanoTime());
                if (!guest.equals(loser)) {
                    Thread visit =
                            Thread.ofVirtual().name("early-guest").start(() -> receive(guest));
                    // Single bytes must not hold a place. The interrupt closes the socket.
                    CompletableFuture.delayedExecutor(VISIT_MS, TimeUnit.MILLISECONDS)
                            .execute(visit::interrupt);
                }
                if (loser != null) {
                    loser.close();
                }
            } catch (IOException e) {
                if (!port.isClosed()) {
                    LOG.warn(
                            "other nodes may not find this node while it starts: {}", e.toString());
                    return;
                }
            }
        }
    }

    private void receive(Socket guest) {
        try (guest) {
            guest.setSoTimeout(READ_MS);
            guest.setTcpNoDelay(true);
            PushbackInputStream in = new PushbackInputStream(guest.getInputStream());
            int first = in.read();
            in.unread(first);
            if (first == TLS_HANDSHAKE) {
                serveTls(guest, new DataInputStream(in));
            } else if (first >= 0) {
                serve(guest, new DataInputStream(in), ports.mode() != SecurityMode.REQUIRED);
            }
        } catch (IOException | FrameException | RuntimeException e) {
            LOG.debug("a connection failed while the node starts", e);
        } finally {
            guests.end(host(guest), guest);
        }
    }

    private static String host(Socket guest) {
        return guest.getInetAddress().getHostAddress();
    }

    /**
     * A client gets neither the node key nor an alert: it would give up instead of trying again.
     */
    private void serveTls(Socket guest, DataInputStream in) throws IOException, FrameException {
        byte[] header = new byte[TLS_HEADER_BYTES];
        in.readFully(header);
        int length = Short.toUnsignedInt(ByteBuffer.wrap(header).getShort(TLS_HEADER_BYTES - 2));
        byte[] clientHello = Arrays.copyOf(header, TLS_HEADER_BYTES + length);
        in.readFully(clientHello, TLS_HEADER_BYTES, length);
        if (new String(clientHello, StandardCharsets.ISO_8859_1).contains(NODE_NAME)) {
            try (Socket node = ports.acceptNode(guest, new ByteArrayInputStream(clientHello))) {
                serve(node, new DataInputStream(node.getInputStream()), true);
            }
        }
    }

    private void serve(Socket guest, DataInputStream in, boolean admitted)
            throws IOException, FrameException {
        Hello hello =
                header(
                        WireCall.read(in, MAX_FRAME_BYTES),
                        DiscardUnknownFieldsParser.wrap(Hello.parser()));
        if (!hello.getClientName().equals(WireCall.CLIENT)) {
            return;
        }
        ByteBuffer frame = WireCall.read(in, MAX_FRAME_BYTES);
        FrameHead head = FrameCodec.read(frame, 0);
        OutputStream out = guest.getOutputStream();
        if (!admitted) {
            Failure refusal =
                    Failures.builder(ErrorCode.UNAUTHORIZED, "nodes must use TLS here").build();
            out.write(WireCall.frame(FrameKind.ERROR, null, 0, refusal));
        } else if (head.kind() == FrameKind.REQUEST && head.method() == Method.JOIN.number()) {
            JoinResponse answer = answer(FrameCodec.header(frame, 0, head, JoinRequest.parser()));
            if (answer != null) {
                out.write(
                        WireCall.frame(
                                FrameKind.RESPONSE, Method.JOIN, head.correlation(), answer));
            }
        }
    }

    private static <M extends MessageLite> M header(ByteBuffer frame, Parser<M> parser)
            throws FrameException {
        return FrameCodec.header(frame, 0, FrameCodec.read(frame, 0), parser);
    }

    /** Null if the other node does not know the secret, or wants to join: no node can join yet. */
    private @Nullable JoinResponse answer(JoinRequest request) throws IOException {
        byte[] body = request.getBody().toByteArray();
        byte[] cookie = request.getCookie().toByteArray();
        long now = System.currentTimeMillis();
        if (!proofs.isGood(cookie, body, now)) {
            return JoinResponse.newBuilder()
                    .setCookie(ByteString.copyFrom(proofs.cookie(body, now)))
                    .build();
        }
        JoinBody question = JoinBody.parseFrom(body);
        if (!proofs.provesAsking(request.getProof().toByteArray(), body, cookie)
                || !question.getAsksSession()) {
            return null;
        }
        byte[] answer = whereabouts.answer(cluster, question).toByteArray();
        return JoinResponse.newBuilder()
                .setAnswer(ByteString.copyFrom(answer))
                .setProof(ByteString.copyFrom(proofs.answering(body, answer)))
                .build();
    }

    @Override
    public void close() {
        try {
            port.close();
        } catch (IOException e) {
            LOG.warn("closing the broker port of the start failed: {}", e.toString());
        }
    }
}
