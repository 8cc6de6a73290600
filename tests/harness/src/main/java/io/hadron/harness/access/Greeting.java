package io.hadron.harness.access;

import com.google.protobuf.ByteString;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Hello;
import java.io.IOException;
import java.net.Socket;
import java.util.Objects;

/** A node's answer to one HELLO. The code is OK for a WELCOME. */
public record Greeting(ErrorCode code, String text) {
    /** The user is empty unless the secret is a password. */
    public static Hello hello(String user, String secret) {
        return Hello.newBuilder()
                .setMinVersion(1)
                .setMaxVersion(1)
                .setClientName("harness")
                .setUser(user)
                .setToken(ByteString.copyFromUtf8(secret))
                .build();
    }

    /** Sends the HELLO, reads the answer, and closes the socket. */
    public static Greeting of(Socket socket, Hello hello) throws IOException, FrameException {
        try (var wire = new WireClient(socket)) {
            socket.setSoTimeout(Ports.PATIENCE_MS);
            wire.send(FrameKind.HELLO, null, 0, hello);
            WireClient.Frame answer = wire.read();
            if (answer.kind() == FrameKind.WELCOME) {
                return new Greeting(ErrorCode.OK, "");
            }
            Failure failure = answer.failure();
            return new Greeting(
                    Objects.requireNonNull(ErrorCode.of(failure.getCode())),
                    failure.toString().replace('\n', ' '));
        }
    }
}
