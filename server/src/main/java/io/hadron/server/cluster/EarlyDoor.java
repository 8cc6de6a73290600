package io.hadron.server.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Hello;
import io.hadron.proto.wire.JoinBody;
import io.hadron.proto.wire.JoinRequest;
import io.hadron.proto.wire.JoinResponse;
import io.hadron.server.network.NodePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.Semaphore;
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

    private final ServerSocket port;
    private final JoinProofs proofs;
    private final UUID cluster;
    private final Whereabouts whereabouts;
    private final Semaphore guests = new Semaphore(MAX_GUESTS);

    private EarlyDoor(ServerSocket port, JoinProofs proofs, UUID cluster, Whereabouts whereabouts) {
        this.port = port;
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
        EarlyDoor door = new EarlyDoor(ports.openBrokerEarly(), proofs, cluster, whereabouts);
        Thread.ofVirtual().name("early-door").start(door::accept);
        return door;
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                Socket guest = port.accept();
                if (guests.tryAcquire()) {
                    Thread.ofVirtual().name("early-guest").start(() -> receive(guest));
                } else {
                    guest.close();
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
            DataInputStream in = new DataInputStream(guest.getInputStream());
            Hello hello = header(WireCall.read(in), Hello.parser());
            if (!hello.getClientName().equals(WireCall.CLIENT)) {
                return;
            }
            ByteBuffer frame = WireCall.read(in);
            FrameHead head = FrameCodec.read(frame, 0);
            if (head.kind() == FrameKind.REQUEST && head.method() == Method.JOIN.number()) {
                JoinResponse answer =
                        answer(FrameCodec.header(frame, 0, head, JoinRequest.parser()));
                if (answer != null) {
                    WireCall.send(
                            guest, FrameKind.RESPONSE, Method.JOIN, head.correlation(), answer);
                }
            }
        } catch (IOException | FrameException | RuntimeException e) {
            LOG.debug("a connection failed while the node starts", e);
        } finally {
            guests.release();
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
