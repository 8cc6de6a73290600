package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.control.session.Failures;
import io.hadron.control.share.Team;
import io.hadron.fixtures.wire.WireClient;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Hello;
import io.hadron.server.admin.PageGuard;
import io.hadron.server.admin.Readiness;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NetworkContext;
import io.hadron.server.network.NetworkEvents;
import io.hadron.server.network.NetworkServer;
import io.hadron.server.network.NodeGreeting;
import io.hadron.server.network.NodePorts;
import io.hadron.server.network.PooledBuffers;
import io.hadron.server.session.HelloAnswer;
import io.hadron.server.session.Request;
import io.hadron.server.session.RequestHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A starting node answers NOT_READY: clients would take a refusal as final. */
class StartingNodeTest {
    private static final ErrorCode PASSED = ErrorCode.INVALID_REQUEST;

    private final ServerConfig config =
            ConfigLoader.parse(
                    "test",
                    "{listen: {port: 0}, security: {mode: required}, network: {handshakeTimeout: 1m, heartbeat: 1m}}");

    @Test
    void theBrokerPortNeitherServesNorRefuses() throws Exception {
        RequestHandler door =
                (RequestHandler)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {RequestHandler.class},
                                (_, method, arguments) ->
                                        switch (method.getName()) {
                                            case "admit" ->
                                                    CompletableFuture.completedFuture(
                                                            judge((Hello) arguments[1]));
                                            case "handle" -> pass((Request) arguments[0]);
                                            case "opensChannel" -> false;
                                            default -> null;
                                        });
        GatedHandler gate = new GatedHandler(door, () -> Readiness.waitingFor("partitions"));
        var context =
                new NetworkContext(
                        config, new NodeGreeting("c", "1", "1"), gate, NetworkEvents.NONE);
        try (NetworkServer server =
                NetworkServer.start(new NodePorts(config), context, new PooledBuffers(1))) {
            assertThat(askStatus(server, "known")).isEqualTo(ErrorCode.NOT_READY);
            assertThat(askStatus(server, "unknown")).isEqualTo(ErrorCode.NOT_READY);
            assertThat(ask(server, "known", Method.FETCH)).isEqualTo(ErrorCode.NOT_READY);
            gate.openForPartitions();
            assertThat(ask(server, "known", Method.GET)).isEqualTo(PASSED);
            assertThat(ask(server, "known", Method.FETCH)).isEqualTo(PASSED);
            assertThat(ask(server, "unknown", Method.FETCH)).isEqualTo(ErrorCode.NOT_READY);
            for (Method ofAll :
                    List.of(Method.STATUS, Method.BACKUP_SURVEY, Method.TX_LIST, Method.BACKLOG)) {
                assertThat(ask(server, "known", ofAll)).isEqualTo(ErrorCode.NOT_READY);
            }
            gate.open();
            assertThat(askStatus(server, "unknown")).isEqualTo(ErrorCode.UNAUTHORIZED);
        }
    }

    @Test
    void theAdminPortShowsNoPage() {
        try (NodeAccess access = new NodeAccess(config)) {
            assertThat(access.refusal("token", new PageGuard.Visitor("127.0.0.1", false)).join())
                    .map(failure -> ErrorCode.of(failure.getCode()))
                    .contains(ErrorCode.NOT_READY);
        }
    }

    private static boolean pass(Request request) {
        request.session()
                .fail(request.method(), request.correlation(), Failures.of(PASSED, "passed"));
        request.release();
        return true;
    }

    private static HelloAnswer judge(Hello hello) {
        return hello.getToken().toStringUtf8().equals("known")
                ? new HelloAnswer.Accepted("token:known", 0, Team.UNLIMITED)
                : new HelloAnswer.Refused(Failures.of(ErrorCode.UNAUTHORIZED, "unknown"));
    }

    private static ErrorCode askStatus(NetworkServer server, String token) throws Exception {
        return ask(server, token, Method.STATUS);
    }

    private static ErrorCode ask(NetworkServer server, String token, Method method)
            throws Exception {
        try (WireClient client = new WireClient(server.port())) {
            client.socket().setSoTimeout(60_000);
            client.send(
                    FrameKind.HELLO,
                    null,
                    0,
                    Hello.newBuilder()
                            .setMinVersion(1)
                            .setMaxVersion(1)
                            .setToken(ByteString.copyFromUtf8(token))
                            .build());
            WireClient.Frame answer = client.read();
            if (answer.kind() == FrameKind.WELCOME) {
                client.send(FrameKind.REQUEST, method, 1, null);
                answer = client.read();
            }
            return ErrorCode.of(answer.failure().getCode());
        }
    }
}
