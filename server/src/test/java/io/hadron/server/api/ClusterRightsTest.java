package io.hadron.server.api;

import static io.hadron.server.auth.SecuredNode.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ChangeSet;
import io.hadron.launch.LocalPorts;
import io.hadron.server.auth.SecuredNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes rights on one node, and uses them on another. */
@Tag("slow")
@Timeout(600)
class ClusterRightsTest {
    private static final String SECRET = "s".repeat(32);

    @TempDir Path data;
    private int grants;

    @Test
    void anAppliedRoleIsInForceOnEachNodeThatNoWarningNames() throws Exception {
        try (SecuredNode first = member("first", "")) {
            grantNextTopic(first);
            String token = first.token("app", "app");
            try (SecuredNode second = member("second", "127.0.0.1:" + first.port());
                    HadronClient app = second.connect(token)) {
                for (int i = 0; i < 10; i++) {
                    // A node of a busy machine may be silent.
                    until(() -> grantNextTopic(first).isEmpty());

                    assertThatThrownBy(() -> ask(app, grants))
                            .hasMessageContaining("[NO_RESPONDER]");
                    assertThatThrownBy(() -> ask(app, grants - 1))
                            .hasMessageContaining("[FORBIDDEN]");
                }
            }

            assertThat(grantNextTopic(first))
                    .anyMatch(warning -> warning.startsWith("node 2 has not confirmed"));
            grants--;
            assertThat(grantNextTopic(first))
                    .as("the unchanged role")
                    .anyMatch(warning -> warning.startsWith("node 2 has not confirmed"));
        }
    }

    private static void ask(HadronClient app, int topic) {
        app.topics().request("t" + topic, Event.record("key", "value"), Duration.ofMinutes(1));
    }

    /** Returns the warnings. */
    private List<String> grantNextTopic(SecuredNode node) {
        grants++;
        String role =
                "{kind: Role, metadata: {name: app}, spec: {allow: [{topicsSend: [t"
                        + grants
                        + "]}]}}";
        return node.admin()
                .admin()
                .apply(ChangeSet.of("role", role))
                .changes()
                .getFirst()
                .warnings();
    }

    private SecuredNode member(String name, String join) throws Exception {
        return SecuredNode.start(
                data.resolve(name),
                Map.of(
                        "HADRON_CLUSTER_SECRET",
                        SECRET,
                        "HADRON_CLUSTER_JOIN",
                        join,
                        "HADRON_LISTEN_PORT",
                        Integer.toString(LocalPorts.free()),
                        "HADRON_CONTROLLER_PORT",
                        Integer.toString(LocalPorts.free())));
    }
}
