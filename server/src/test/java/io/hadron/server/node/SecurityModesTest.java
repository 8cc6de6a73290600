package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.SecurityStatus;
import io.hadron.launch.LocalPorts;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.server.tls.TestTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice of each refusal, with nodes in this process. */
@Tag("slow")
class SecurityModesTest {
    private static final String SECRET = "a".repeat(32);
    private static final String NEW_SECRET = "b".repeat(32);

    @TempDir Path dir;

    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<Integer, HadronNode> nodes = new TreeMap<>(Comparator.reverseOrder());
    private String token = "";

    @AfterEach
    void stopAll() {
        nodes.values().forEach(HadronNode::close);
    }

    @Test
    void aSingleNodeWithoutASecretIsSecuredAndOpenedAgain() throws Exception {
        start(1, "required", "");
        token = Files.readString(dir.resolve("1/admin-token")).strip();
        assertThat(ask(Admin::security).secured()).isTrue();

        assertRefused(1, "open", "", "secure --undo");
        start(1, "required", "");
        assertThat(ask(Admin::undoSecured).secured()).isFalse();
        start(1, "open", "");
    }

    @Test
    void aClusterIsSecuredAndOpenedAgain() throws Exception {
        start(1, "mixed", SECRET);
        start(2, "mixed", SECRET);
        showsTheCallersOfAnotherNode();

        start(1, "required", SECRET + ", otherSecret: " + NEW_SECRET);
        onlyAdminsSeeNames();
        assertRefused(5, "open", SECRET, "another node runs in required");
        start(2, "required", NEW_SECRET + ", otherSecret: " + SECRET);
        awaitStatus(SecurityStatus::secured);

        assertRefused(3, "open", SECRET, "secure --undo");
        assertRefused(4, "required", "c".repeat(32), "the node keys differ");
        assertRefused(2, "mixed", SECRET, "secure --undo");

        assertNoRecovery("open", SECRET, "last ran in required");
        assertNoRecovery("required", "c".repeat(32), "another cluster.secret");

        SecurityStatus.Node down = ask(Admin::undoSecured).nodes().getLast();
        assertThat(down.silence()).containsPattern("^\\S+:\\d+: .");
        assertThat(down.mode()).isEqualTo("required");
        start(1, "open", SECRET);
        start(2, "open", SECRET);
    }

    private void showsTheCallersOfAnotherNode() throws Exception {
        try (HadronClient stranger = client(2).connect()) {
            token = stranger.admin().access().createToken("first", List.of("admin")).secret();
            awaitStatus(status ->
                    status.nodes().getLast().callers().stream()
                            .anyMatch(caller ->
                                    caller.id().equals("anonymous") && caller.connected()));
        }
        awaitStatus(status ->
                status.nodes().getLast().callers().stream()
                        .anyMatch(caller -> !caller.connected()));
        assertThat(ask(Admin::security).anonymous())
                .extracting(SecurityStatus.Credential::id)
                .containsExactly("token:first");
    }

    private void onlyAdminsSeeNames() {
        String viewer =
                ask(admin -> admin.access().createToken("look", List.of("viewer")).secret());
        try (HadronClient client = client(1).token(viewer).connect()) {
            SecurityStatus status = client.admin().security();
            assertThat(status.secured()).isFalse();
            assertThat(status.anonymous()).isEmpty();
            assertThat(status.nodes()).flatMap(SecurityStatus.Node::callers).isEmpty();
        }
    }

    private void assertRefused(int node, String mode, String secrets, String words) {
        assertThatThrownBy(() -> start(node, mode, secrets))
                .isInstanceOfSatisfying(
                        NodeStartException.class,
                        e -> assertThat(e.getMessage() + e.advice()).contains(words));
    }

    /** Stops the node first if it runs. */
    private void start(int node, String mode, String secrets) throws Exception {
        HadronNode running = nodes.remove(node);
        if (running != null) {
            running.close();
        }
        nodes.put(node, InProcessNode.startFrom(config(node, mode, secrets)));
    }

    private void assertNoRecovery(String mode, String secret, String words) {
        TestTls.await()
                .pollInSameThread()
                .untilAsserted(() ->
                        assertThatThrownBy(() ->
                                        ControllerRecovery.run(
                                                config(2, mode, secret), Set.of(), ""))
                                .hasMessageContaining(words));
    }

    private ServerConfig config(int node, String mode, String secrets) {
        String yaml =
                """
                node: {data: '%s'}
                security: {mode: %s}
                cluster: {secret: %s, join: '%s'}
                listen: {port: %s}
                controller: {port: %s}
                peer: {port: 0}
                admin: {enabled: false}
                storage: {reserve: 1MiB}
                """
                        .formatted(
                                dir.resolve(Integer.toString(node)),
                                mode,
                                secrets.isEmpty() ? "''" : secrets,
                                node == 1 ? "" : "127.0.0.1:" + port("listen", 1),
                                port("listen", node),
                                port("controller", node));
        return ConfigLoader.parse("test", yaml);
    }

    /** Asks seldom, since each question starts a client. */
    private void awaitStatus(Predicate<SecurityStatus> condition) {
        InProcessNode.patiently()
                .pollInterval(Duration.ofMillis(250))
                .until(() -> ask(Admin::security), condition);
    }

    private <T> T ask(Function<Admin, T> question) {
        try (HadronClient client = client(1).token(token).connect()) {
            return question.apply(client.admin());
        }
    }

    private ClientBuilder client(int node) {
        return HadronClient.builder("hadron://127.0.0.1:" + port("listen", node))
                .connectTimeout(Duration.ofMinutes(1));
    }

    private int port(String section, int node) {
        return ports.computeIfAbsent(section + node, _ -> LocalPorts.free());
    }
}
