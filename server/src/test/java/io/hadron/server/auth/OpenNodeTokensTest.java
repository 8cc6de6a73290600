package io.hadron.server.auth;

import static io.hadron.server.auth.Line.assertFailure;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenNodeTokensTest {
    @Test
    void aTokenHasOnlyItsRolesAndEndsWhenItIsRevoked(@TempDir Path data) throws Exception {
        try (SecuredNode node =
                SecuredNode.start(
                        data, Map.of("security.mode", "open", "network.heartbeat", "60s"))) {
            String token = node.token("ci", "viewer");
            try (Line viewer = new Line(node, token)) {
                assertFailure(
                        viewer.ask(Method.TOKEN_LIST, null),
                        ErrorCode.FORBIDDEN,
                        "lacks the right");
                assertThat(node.page("/metrics", token)).startsWith("200");

                node.admin().admin().access().revokeToken("ci");
                viewer.assertClosed("revoked");
            }
            try (Line again = new Line(node, token)) {
                assertFailure(again.greeting, ErrorCode.UNAUTHORIZED, "no longer valid");
            }
            assertThat(node.page("/metrics", token)).startsWith("401");
            assertThat(node.page("/metrics", "")).startsWith("200");
        }
    }
}
