package io.hadron.server.cluster;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameCodec;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameHead;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.FrameLayout;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import io.hadron.server.config.HostPort;
import io.hadron.server.network.NodePorts;
import io.hadron.server.nodekey.KeyMismatchException;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends one request to another node's broker port, on a new connection. Blocks. */
final class WireCall {
    /** Client name of nodes that join or start. */
    static final String CLIENT = "joining node";

    private static final int ANSWER_MS = 30_000;
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    /** The other node has answered with an ERROR. */
    static final class FailedException extends Exception {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial") // messages of protobuf are serializable
        private final Failure failure;

        private final boolean ofConnection;

        FailedException(Failure failure, boolean ofConnection) {
            super(failure.getMessage());
            this.failure = failure;
            this.ofConnection = ofConnection;
        }

        Failure failure() {
            return failure;
        }
    }

    private WireCall() {}

    /**
     * A node in {@code open} uses the node key only if its plain connection is refused. It can then
     * learn which mode the cluster needs. No call falls back from TLS to plain.
     */
    static <M extends MessageLite> M call(
            NodePorts ports, HostPort target, Method method, MessageLite request, Parser<M> answer)
            throws IOException, FailedException {
        if (!ports.mode().dialsTls()) {
            try {
                return exchange(ports.dialBroker(target), target, method, request, answer);
            } catch (FailedException e) {
                if (!e.ofConnection
                        || ErrorCode.of(e.failure.getCode()) != ErrorCode.UNAUTHORIZED) {
                    throw e;
                }
            }
        }
        try {
            return exchange(ports.dialBrokerAsNode(target), target, method, request, answer);
        } catch (SSLException e) {
            KeyMismatchException mismatch = KeyMismatchException.in(e);
            throw mismatch != null
                    ? mismatch
                    : new SSLException(
                            "no TLS with the node key ("
                                    + e.getMessage()
                                    + "); a cluster of an older version needs security.mode: open",
                            e);
        }
    }

    private static <M extends MessageLite> M exchange(
            Socket socket, HostPort target, Method method, MessageLite request, Parser<M> answer)
            throws IOException, FailedException {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(ANSWER_MS);
            Hello hello =
                    Hello.newBuilder()
                            .setMinVersion(1)
                            .setMaxVersion(1)
                            .setClientName(CLIENT)
                            .build();
            // One write: a second one could fail before a refusal of the first is read.
            ByteBuffer out =
                    ByteBuffer.allocate(
                            FrameCodec.headBytes(hello) + FrameCodec.headBytes(request));
            out.put(frame(FrameKind.HELLO, null, 0, hello));
            out.put(frame(FrameKind.REQUEST, method, 1, request));
            socket.getOutputStream().write(out.array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (true) {
                ByteBuffer frame = read(in, MAX_ANSWER_BYTES);
                FrameHead head = FrameCodec.read(frame, 0);
                if (head.kind() == FrameKind.ERROR) {
                    throw new FailedException(
                            FrameCodec.header(frame, 0, head, Failure.parser()),
                            head.correlation() == 0);
                }
                if (head.kind() == FrameKind.RESPONSE && head.correlation() == 1) {
                    return FrameCodec.header(frame, 0, head, answer);
                }
            }
        } catch (FrameException e) {
            throw new IOException(target + " does not speak the broker protocol: " + e, e);
        }
    }

    static byte[] frame(
            FrameKind kind, @Nullable Method method, long correlation, MessageLite header) {
        ByteBuffer out = ByteBuffer.allocate(FrameCodec.headBytes(header));
        FrameCodec.write(out, kind, method, correlation, header, 0);
        return out.array();
    }

    static ByteBuffer read(DataInputStream in, int maxBytes) throws IOException, FrameException {
        int length = in.readInt();
        if (length < FrameLayout.MIN_LENGTH || length > maxBytes) {
            throw new FrameException("a frame of " + length + " bytes");
        }
        byte[] frame = new byte[4 + length];
        ByteBuffer.wrap(frame).putInt(length);
        in.readFully(frame, 4, length);
        return ByteBuffer.wrap(frame);
    }
}
