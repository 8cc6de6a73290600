package io.hadron.system.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.AuthenticateRequest;
import io.hadron.proto.wire.Hello;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Each way by which a token reaches a node. */
enum Entrance {
    HELLO,
    RENEWAL,
    CERTIFICATE_AND_LOGIN,
    LINK,
    BEARER,
    COOKIE,
    SESSION,
    CODE_FLOW,
    ADMIN_PAGE,
    KAFKA_PLAIN,
    KAFKA_BEARER,
    KAFKA_RENEWAL;

    static final String ADMITTED = "admitted";
    private static final String SESSION_PATH = "/api/v1/session";
    private static final int SASL_HANDSHAKE = 17;
    private static final int SASL_AUTHENTICATE = 36;

    /** Makes a token for the nonce of a login. */
    interface Token {
        String with(String nonce) throws Exception;
    }

    /** Returns {@link #ADMITTED}, or the refusal. */
    String enter(GuardedNode at, String issuer, Token maker) throws Exception {
        String token = maker.with("");
        try {
            return switch (this) {
                case HELLO -> wire(at, token, "");
                case RENEWAL -> wire(at, at.issuer.sign(at.claims()), token);
                case CERTIFICATE_AND_LOGIN -> login(at, token);
                case LINK -> link(at, token);
                case BEARER -> result(at.get("/api/v1/nodes", "Authorization", "Bearer " + token));
                case COOKIE ->
                        result(
                                at.get(
                                        "/api/v1/nodes",
                                        "Cookie",
                                        cookies(session(at, at.node.adminToken()))
                                                        .replaceFirst("=.*", "=")
                                                + token));
                case SESSION -> result(session(at, token));
                case CODE_FLOW -> codeFlow(at, issuer, maker);
                case ADMIN_PAGE -> result(at.get("/metrics", "Authorization", "Bearer " + token));
                case KAFKA_PLAIN, KAFKA_BEARER -> kafka(at, token);
                case KAFKA_RENEWAL -> kafka(at, at.issuer.sign(at.claims()), token);
            };
        } catch (HadronException | IOException e) {
            return e.toString();
        }
    }

    private static String wire(GuardedNode at, String first, String next) throws Exception {
        try (WireClient wire = new WireClient(at.socket(at.node.port()))) {
            wire.send(
                    FrameKind.HELLO,
                    null,
                    0,
                    Hello.newBuilder()
                            .setMinVersion(1)
                            .setMaxVersion(1)
                            .setToken(ByteString.copyFromUtf8(first))
                            .build());
            WireClient.Frame answer = wire.read();
            if (!next.isEmpty() && answer.kind() != FrameKind.ERROR) {
                wire.send(
                        FrameKind.REQUEST,
                        Method.AUTHENTICATE,
                        1,
                        AuthenticateRequest.newBuilder()
                                .setToken(ByteString.copyFromUtf8(next))
                                .build());
                answer = wire.read();
            }
            return answer.kind() == FrameKind.ERROR ? answer.failure().getMessage() : ADMITTED;
        }
    }

    private static String login(GuardedNode at, String token) {
        try (HadronClient client = at.certified().token(token).connect()) {
            client.admin().access().login();
            return ADMITTED;
        }
    }

    private static String link(GuardedNode at, String token) throws IOException {
        String name = "link-" + UUID.randomUUID();
        Path folder = Files.createDirectory(at.links.resolve(name));
        Files.writeString(folder.resolve("token"), token);
        Files.copy(at.certs.authority(), folder.resolve("ca.pem"));
        at.mirror.apply(
                "Link",
                name,
                "url: 'hadron+tls://" + at.node.address() + "', credentials: " + name);
        ClientTools.of(at.mirror.client().admin()).links().source(name, List.of());
        return ADMITTED;
    }

    private static HttpResponse<String> session(GuardedNode at, String token) throws Exception {
        return at.post(SESSION_PATH, "{\"token\":\"" + token + "\"}");
    }

    private static String codeFlow(GuardedNode at, String issuer, Token maker) throws Exception {
        HttpResponse<String> step = at.get(SESSION_PATH + "/oidc/" + issuer, "Accept", "*/*");
        Matcher page =
                Pattern.compile("state=([^&]+)&nonce=([^&]+)")
                        .matcher(step.headers().firstValue("Location").orElseThrow());
        if (page.find()) {
            step =
                    at.get(
                            SESSION_PATH
                                    + "/callback?state="
                                    + page.group(1)
                                    + "&code="
                                    + maker.with(page.group(2)),
                            "Cookie",
                            cookies(step));
        }
        String session = at.get(SESSION_PATH, "Cookie", cookies(step)).body();
        return session.contains("\"rights\"") ? ADMITTED : session;
    }

    private static String cookies(HttpResponse<?> answer) {
        return answer.headers().allValues("Set-Cookie").stream()
                .map(cookie -> cookie.replaceFirst(";.*", ""))
                .collect(Collectors.joining("; "));
    }

    private static String result(HttpResponse<String> answer) {
        return answer.statusCode() == 200 ? ADMITTED : answer.body();
    }

    private String kafka(GuardedNode at, String... tokens) throws IOException {
        try (Socket socket = at.socket(at.node.kafkaPort())) {
            for (String token : tokens) {
                ask(socket, SASL_HANDSHAKE, this == KAFKA_PLAIN ? "PLAIN" : "OAUTHBEARER");
                String answer =
                        ask(
                                socket,
                                SASL_AUTHENTICATE,
                                this == KAFKA_PLAIN
                                        ? "\0app\0" + token
                                        : "n,,\1auth=Bearer " + token + "\1\1");
                if (answer.contains("invalid_token")) {
                    answer = ask(socket, SASL_AUTHENTICATE, "\1");
                }
                if (!answer.startsWith("\0\0")) {
                    return answer;
                }
            }
            return ADMITTED;
        }
    }

    /**
     * Sends version 1 of a request with one field, and returns the answer from its error code on.
     */
    private static String ask(Socket socket, int key, String field) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(18 + field.length());
        frame.putInt(0).putShort((short) key).putShort((short) 1).putInt(1).putShort((short) 0);
        if (key == SASL_HANDSHAKE) {
            frame.putShort((short) field.length());
        } else {
            frame.putInt(field.length());
        }
        frame.put(field.getBytes(UTF_8));
        frame.putInt(0, frame.position() - 4);
        socket.getOutputStream().write(frame.array(), 0, frame.position());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new String(in.readNBytes(in.readInt()), UTF_8).substring(4);
    }
}
