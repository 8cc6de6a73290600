package io.hadron.server.auth;

import static io.hadron.server.auth.Line.assertFailure;
import static io.hadron.server.auth.SecuredNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.launch.LocalPorts;
import io.hadron.proto.AccessTokens;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameKind;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Revoked;
import io.hadron.proto.wire.SecurityResponse;
import io.hadron.server.certs.CertificateFolder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(400)
class ModesTest {
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"open", "mixed"})
    void weakerModesNameTheirCallersAndTolerateUnknownTokens(String mode) throws Exception {
        try (SecuredNode node =
                        SecuredNode.start(
                                directory,
                                Map.of(
                                        "HADRON_SECURITY_MODE",
                                        mode,
                                        "HADRON_NETWORK_HEARTBEAT",
                                        "60s"));
                Line named = new Line(node, node.token("ci", "viewer"));
                Line wrong = new Line(node, "wrong");
                Line password = new Line(node, Line.hello("wrong").setUser("ann"))) {
            assertThat(node.adminToken()).isEmpty();
            assertThat(named.welcome().getCaller()).isEqualTo("token:ci");
            assertThat(wrong.welcome().getCaller()).isEqualTo("anonymous");
            assertThat(password.greeting.kind()).isEqualTo(FrameKind.ERROR);
            assertFailure(
                    wrong.ask(Method.LOGIN, Line.loginRequest(AccessTokens.draw())),
                    ErrorCode.UNAUTHORIZED,
                    "needs a password");
            assertThat(node.page("/metrics", "")).startsWith("200");
            wrong.revoke("ci");
            named.assertClosed("revoked");
        }
    }

    private SecuredNode member(String name, @Nullable SecuredNode founder, String maxStale)
            throws Exception {
        Map<String, String> settings =
                new HashMap<>(
                        Map.of(
                                "HADRON_NODE_ID",
                                name,
                                "HADRON_CLUSTER_SECRET",
                                "a secret of at least 32 characters",
                                "HADRON_NETWORK_HEARTBEAT",
                                "60s",
                                "HADRON_SECURITY_MAX_STALE",
                                maxStale));
        // Members of a cluster must not have the port 0.
        settings.put("HADRON_CONTROLLER_PORT", Integer.toString(LocalPorts.free()));
        settings.put("HADRON_PEER_PORT", Integer.toString(LocalPorts.free()));
        if (founder != null) {
            settings.put("HADRON_CLUSTER_JOIN", "127.0.0.1:" + founder.port());
            // As in containers, the founder cannot reach the address for clients.
            settings.put("HADRON_LISTEN_ADVERTISED_PORT", Integer.toString(LocalPorts.free()));
        }
        return SecuredNode.start(directory.resolve(name), settings);
    }

    @Test
    void aRevocationWaitsForOtherNodesAndNamesSilentOnes() throws Exception {
        try (SecuredNode first = member("a", null, "15m");
                Line admin = new Line(first, first.adminToken())) {
            try (SecuredNode second = member("b", first, "15m");
                    Line idle = new Line(second, first.token("leaked", "viewer"))) {
                assertThat(second.adminToken()).isEmpty();
                assertThat(idle.welcome().getCaller()).isEqualTo("token:leaked");
                admin.revoke("leaked");
                idle.assertClosed("revoked");
                until(() -> { // a busy machine can miss the time for an answer
                    first.token("again", "viewer");
                    return admin.revoke("again").getSilentNodesCount() == 0;
                });
                until(() ->
                        admin.call(Method.SECURITY_STATUS, null, SecurityResponse.parser())
                                .getNodes(1)
                                .getSilence()
                                .isEmpty());
            }
            first.token("late", "viewer");
            Revoked revoked = admin.revoke("late");
            assertThat(revoked.getSilentNodesList()).containsExactly("2");
            assertThat(revoked.getMaxStaleMs()).isEqualTo(900_000);
        }
    }

    @Test
    void aNodeWithoutTheControllerServesOnlyOperators() throws Exception {
        SecuredNode first = member("a", null, "15m");
        String viewer = first.token("viewer", "viewer");
        String operator = first.token("operator", "operator");
        SecuredNode second;
        try (first) {
            second = member("b", first, "2s");
        }
        try (second;
                Line viewing = new Line(second, viewer);
                Line operating = new Line(second, operator)) {
            until(() -> second.page("/ready", "").matches("(?s)503.*maxStale.*"));
            assertFailure(viewing.ask(Method.WHO_AM_I, null), ErrorCode.NOT_READY, "maxStale");
            assertThat(operating.whoAmI().getCaller()).isEqualTo("token:operator");
            until(() ->
                    operating
                            .call(Method.SECURITY_STATUS, null, SecurityResponse.parser())
                            .getNodesList()
                            .getLast()
                            .getWarningsList()
                            .stream()
                            .anyMatch(finding -> finding.getText().contains("maxStale")));
        }
    }

    @Test
    void mixedListsAScraperWithoutTls() throws Exception {
        var certs = new CertificateFolder(directory.resolve("certs"));
        certs.create(List.of("localhost"), List.of());
        try (SecuredNode node =
                        SecuredNode.start(
                                directory.resolve("data"),
                                Map.of(
                                        "security.mode",
                                        "mixed",
                                        "listen.tls.certificate",
                                        certs.nodeCertificate("localhost").toString(),
                                        "listen.tls.key",
                                        certs.nodeKey("localhost").toString()));
                var admin = node.connect(node.token("ops", "admin"))) {
            assertThat(node.page("/metrics", node.token("scraper", "viewer"))).startsWith("200");
            until(() ->
                    admin.admin()
                            .security()
                            .toString()
                            .contains("operation=ADMIN_PAGE, reason=plain connection"));
        }
    }
}
