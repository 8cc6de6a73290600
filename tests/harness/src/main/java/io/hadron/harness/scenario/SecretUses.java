package io.hadron.harness.scenario;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.AccessAdmin;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.harness.access.Greeting;
import io.hadron.harness.access.LocalIssuer;
import io.hadron.harness.access.NodeEntrances.Entrance;
import io.hadron.harness.access.Ports;
import io.hadron.harness.cluster.Node;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.frame.FrameKind;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;

/** Sends each kind of secret to the nodes, in the right way and with the usual mistakes. */
final class SecretUses {
    private static final List<String> ROLES = List.of("viewer");

    private final Trial trial;
    private final GuardedStage secured;
    private final Ports ports;
    private final SecretTraces traces;
    private final AccessAdmin access;

    SecretUses(Trial trial, GuardedStage secured, SecretTraces traces) {
        this.trial = trial;
        this.secured = secured;
        this.ports = secured.ports();
        this.traces = traces;
        this.access = secured.stage().client().admin().access();
    }

    /** Leaves its good connections open, so that the heap dumps hold their state. */
    void useAll() throws Exception {
        LocalIssuer issuer = trial.closing(new LocalIssuer());
        secured.stage().apply(issuer.document(Map.of("service", ROLES)));
        List<String> good =
                List.of(
                        token("valid"),
                        traces.secret("a session", session()),
                        traces.secret(
                                "a signed token", issuer.sign("service", Duration.ofHours(1))));
        List<String> bad =
                List.of(
                        token("revoked"),
                        traces.secret("an unknown token", AccessTokens.draw()),
                        traces.password("a password given as a token"),
                        traces.secret(
                                "an expired signed token",
                                issuer.sign("service", Duration.ofHours(-1))),
                        traces.secret(
                                "a signed token without a role",
                                issuer.sign("nobody", Duration.ofHours(1))));
        access.revokeToken("revoked");
        for (Node node : secured.stage().cluster().nodes()) {
            for (String token : good) {
                HadronClient client =
                        trial.closing(ports.client(node.port()).token(token).connect());
                traces.refused(
                        "a request without its right", () -> client.admin().access().tokens());
                trial.expect(
                        ports.page("https", node, "/metrics", token).status() == 200,
                        "a viewer cannot read /metrics");
            }
            for (String token : bad) {
                traces.refused(
                        "a bad token",
                        () -> ports.client(node.port()).token(token).connect().close());
                traces.error(ports.page("https", node, "/metrics", token).text());
            }
            misdirect(node);
        }
        String asName = token("given-as-a-name");
        traces.refused("a secret in place of its name", () -> access.revokeToken(asName));
    }

    private String token(String name) {
        return traces.secret("the token " + name, access.createToken(name, ROLES).secret());
    }

    private String session() {
        int port = secured.stage().cluster().nodes().getLast().port();
        String first = traces.password("a first password");
        String reset = traces.password("a password set by an admin");
        String own = traces.password("a password set by its user");
        traces.refused(
                "an unknown role", () -> access.createUser("changer", first, List.of("missing")));
        traces.refused(
                "a long password", () -> access.createUser("changer", first.repeat(100), ROLES));
        access.createUser("changer", first, ROLES);
        access.setPassword("changer", reset);
        String ended =
                traces.secret(
                        "an ended session", ports.client(port).login("changer", reset).secret());
        try (HadronClient client = ports.client(port).token(ended).connect()) {
            traces.refused(
                    "a wrong old password",
                    () -> client.admin().access().changePassword(first, own));
            client.admin().access().changePassword(reset, own);
        }
        return ports.client(port).login("changer", own).secret();
    }

    /** Libraries like to quote the bytes that they cannot parse. */
    private void misdirect(Node node) throws IOException {
        String token =
                traces.secret("a token sent to the wrong port or scheme", AccessTokens.draw());
        traces.error(ports.page("http", node, "/metrics", token).text());
        byte[] hello = WireClient.frame(FrameKind.HELLO, null, 0, Greeting.hello("", token));
        byte[] request =
                ("GET /metrics HTTP/1.0\r\nAuthorization: Bearer " + token + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
        for (Entrance entrance : Entrance.values()) {
            send(Ports.plain(entrance.port(node)), hello);
            send(Ports.plain(entrance.port(node)), request);
        }
        send(ports.tls(node.port()), request);
        send(ports.tls(node.adminPort()), hello);
    }

    private void send(Socket socket, byte[] bytes) throws IOException {
        try (socket) {
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
            traces.error(
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } catch (SocketException | SSLException e) {
            traces.error(e.toString());
        }
    }
}
