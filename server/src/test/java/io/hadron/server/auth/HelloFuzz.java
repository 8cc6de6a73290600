package io.hadron.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Hello;
import java.io.EOFException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.zip.CRC32C;

/**
 * Sends a random or damaged HELLO with a request behind it. The only right answer is a typed
 * refusal.
 */
final class HelloFuzz {
    private final Random random;

    HelloFuzz(long seed) {
        random = new Random(seed);
    }

    void play(int port, String round) throws Exception {
        byte[] first =
                WireClient.frame(
                        random.nextInt(10) == 0
                                ? Arrays.asList(FrameKind.values())
                                        .get(random.nextInt(FrameKind.values().length))
                                : FrameKind.HELLO,
                        null,
                        0,
                        hello(),
                        bytes(random.nextInt(10) == 0 ? 9 : 0));
        boolean damaged = random.nextInt(3) == 0;
        if (damaged) {
            damage(first);
        }
        try (WireClient client = new WireClient(port)) {
            client.socket().setSoTimeout(90_000);
            byte[] request = WireClient.frame(FrameKind.REQUEST, Method.WHO_AM_I, 1, null);
            byte[] all =
                    ByteBuffer.allocate(first.length + request.length)
                            .put(first)
                            .put(request)
                            .array();
            int cut = random.nextInt(all.length);
            client.raw(Arrays.copyOf(all, cut));
            client.raw(Arrays.copyOfRange(all, cut, all.length));
            if (damaged) {
                client.socket()
                        .shutdownOutput(); // the node may wait for the rest of a longer frame
            }
            WireClient.Frame answer = client.read();
            assertThat(answer.kind()).as(round).isEqualTo(FrameKind.ERROR);
            assertThat(answer.head().correlation()).as(round).isZero();
            assertThat(ErrorCode.of(answer.failure().getCode()))
                    .as(round)
                    .isIn(
                            ErrorCode.UNAUTHORIZED,
                            ErrorCode.INVALID_FRAME,
                            ErrorCode.FRAME_TOO_LARGE,
                            ErrorCode.UNSUPPORTED_VERSION,
                            ErrorCode.OVERLOADED,
                            ErrorCode.NOT_READY,
                            ErrorCode.TIMEOUT);
            assertThat(answer.failure().getMessage()).as(round).doesNotContain("could not check");
            assertThat(client.readToEnd()).as(round).isEmpty();
        } catch (EOFException | SocketException e) {
            assertThat(damaged || e instanceof SocketException).as("%s: no answer", round).isTrue();
        }
    }

    private Hello hello() {
        Hello.Builder hello =
                Line.hello("").setToken(token()).setClientName(text(random.nextInt(110)));
        switch (random.nextInt(30)) {
            case 0 -> hello.setUser(text(1 + random.nextInt(2_000)));
            case 1, 2 -> hello.setMinVersion(random.nextInt()).setMaxVersion(random.nextInt());
            case 3, 4, 5, 6 ->
                    hello.setUnknownFields(
                            UnknownFieldSet.newBuilder()
                                    .addField(
                                            1 + random.nextInt(9),
                                            UnknownFieldSet.Field.newBuilder()
                                                    .addVarint(random.nextLong())
                                                    .addLengthDelimited(
                                                            ByteString.copyFrom(bytes(20)))
                                                    .build())
                                    .build());
            default -> {}
        }
        return hello.build();
    }

    private ByteString token() {
        return switch (random.nextInt(12)) {
            case 0 -> ByteString.EMPTY;
            case 1 -> ByteString.copyFromUtf8(AccessTokens.PREFIX + text(random.nextInt(80)));
            case 2 -> ByteString.copyFromUtf8("eyJ" + base64() + "." + base64() + "." + base64());
            case 3, 4 -> ByteString.copyFrom(bytes(random.nextInt(80_000)));
            default -> ByteString.copyFrom(bytes(random.nextInt(100)));
        };
    }

    /** Keeps the first byte, which chooses between frames, HTTP and TLS. */
    private void damage(byte[] frame) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            frame[1 + random.nextInt(Math.min(frame.length - 1, 60))] = (byte) random.nextInt();
        }
        if (random.nextBoolean()) { // a right checksum lets the damage reach the parsers
            CRC32C crc = new CRC32C();
            crc.update(frame, 8, frame.length - 8);
            ByteBuffer.wrap(frame).putInt(4, (int) crc.getValue());
        }
    }

    private String base64() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(random.nextInt(40)));
    }

    private String text(int length) {
        return new String(bytes(length), StandardCharsets.UTF_8);
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
