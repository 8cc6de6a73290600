package io.hadron.server.system;

import static io.hadron.server.system.RunningNode.AUDIT;
import static io.hadron.server.system.RunningNode.EVENTS;
import static io.hadron.server.system.RunningNode.METRICS;
import static io.hadron.server.system.RunningNode.document;
import static io.hadron.server.system.RunningNode.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class SecuredAuditTest {
    private static final String PASSWORD = "a password for the test";

    @Test
    void mixedAndRequiredNodesRecordTheirCallers(@TempDir Path data) throws Exception {
        try (RunningNode node =
                new RunningNode(data.resolve("node"), Map.of("HADRON_SECURITY_MODE", "mixed"))) {
            soon(() -> assertThat(node.client.admin().get("Stream", "_hadron", "")).hasSize(3));
            var access = node.client.admin().access();
            String viewer = access.createToken("ci", List.of("viewer")).secret();
            String admin = access.createToken("ops", List.of("admin")).secret();
            access.createUser("ann", PASSWORD, List.of("viewer"));
            try (HadronClient client = node.connect(viewer)) {
                client.admin().createStream("orders");
            }
            node.awaitAudit("'type':'change'", "TOKEN_CREATE", "Token/ci", "roles: viewer");
            node.awaitAudit("'type':'change'", "USER_CREATE", "User/ann");
            node.awaitAudit("'type':'login'", "'caller':'token:ci'", "'result':'OK'");
            node.awaitAudit(
                    "'type':'would-refuse'",
                    "'caller':'token:ci'",
                    "APPLY",
                    "Stream/default/orders",
                    "FORBIDDEN");
            soon(() ->
                    assertThat(node.records(EVENTS))
                            .map(Message::subject)
                            .contains("Token/ci", "User/ann"));

            node.token = admin;
            node.restart("security.mode=required");
            refuse(node, viewer);
            assertThat(node.values(AUDIT).toString())
                    .doesNotContain(viewer, admin, PASSWORD, "hadron_wrong");
        }
    }

    private static void refuse(RunningNode node, String viewer) {
        try (HadronClient client = node.connect(viewer)) {
            soon(() -> assertThat(RunningNode.records(client, METRICS)).isNotEmpty());
            assertThat(RunningNode.records(client, EVENTS)).isNotEmpty();
            assertThatThrownBy(() -> RunningNode.records(client, AUDIT))
                    .isInstanceOf(HadronException.Unauthorized.class);
            assertThatThrownBy(() ->
                            client.admin()
                                    .apply(document("Stream", "audit, namespace: _hadron", "")))
                    .isInstanceOf(HadronException.Unauthorized.class);
        }
        assertThatThrownBy(() -> node.connect("hadron_wrong"))
                .isInstanceOf(HadronException.Unauthorized.class);
        assertThatThrownBy(() -> node.publish(AUDIT))
                .as("an admin")
                .isInstanceOf(HadronException.class);
        node.awaitAudit(
                "'type':'refusal'",
                "'caller':'token:ci'",
                "READ_OPEN",
                "Stream/" + AUDIT,
                "FORBIDDEN");
        node.awaitAudit("'type':'login'", "'result':'UNAUTHORIZED'");
    }
}
