package io.hadron.operations.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.restore.RestoreResult;
import io.hadron.testkit.LocalHadron;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AccessBackupTest extends TwoSites {
    private static final String PASSWORD = "a long enough password";
    private static final BackupPlan WITH_ACCESS =
            new BackupPlan(List.of(), BackupPlan.FULL_EVERY, null, true);

    private static RestoreOptions access(List<String> streams, boolean wanted) {
        return new RestoreOptions(null, streams, null, null, false, false, wanted, false, false);
    }

    @Test
    void aRestoreRevivesSecretsAndReplacesNone() throws Exception {
        old.applyYaml("{kind: Role, metadata: {name: clerk}, spec: {cluster: view}}");
        String shop = old.admin().access().createToken("shop", List.of("clerk")).secret();
        old.admin().access().createUser("clerk", PASSWORD, List.of("clerk"));
        old.admin().access().createUser("boss", PASSWORD, List.of("clerk"));
        fresh.admin().access().createUser("boss", "another " + PASSWORD, List.of("admin"));
        source.plan = WITH_ACCESS;
        assertThat(source.point().coverage().missing()).isEmpty();

        assertThatThrownBy(() -> restore(ALL)).hasMessageContaining("has users and tokens");
        assertThat(fresh.admin().get("Role", "", ""))
                .noneMatch(role -> role.ref().name().equals("clerk"));
        RestoreResult report = restore(access(List.of(), true));

        assertThat(report.revived()).containsExactly("User/clerk", "Token/shop");
        assertThat(report.warnings().toString())
                .contains(
                        "Token/admin is not revived",
                        "Token/test-1 is not revived",
                        "User/boss is not revived");
        assertThat(connect(fresh, shop).admin().access().whoAmI().roles()).containsExactly("clerk");
        assertThat(target.admin().access().whoAmI().roles()).containsExactly("admin");
        fresh.admin().access().login("clerk", PASSWORD);
        fresh.admin().access().login("boss", "another " + PASSWORD);
        awaitAudit(old, "hashes of tokens");
        awaitAudit(fresh, "Token/shop");

        fresh.admin().access().revokeToken("shop");
        fresh.admin().delete(List.of(source.ref()), true);
        assertThat(restore(access(ORDERS.streams(), true)).warnings().toString())
                .contains("Token/shop is not revived: this cluster has revoked it");
    }

    @Test
    @Tag("slow")
    void anIssuerComesOnlyOnRequest() throws Exception {
        old.applyYaml(
                "{kind: Issuer, metadata: {name: staff}, spec: {issuer: '%s', audience: a, roles: [{role: admin}]}}"
                        .formatted(old.url().replace("hadron:", "https:")));
        source.point();

        assertThatThrownBy(() -> restore(ALL)).hasMessageContaining("Issuer/staff");
        restore(access(List.of(), false));
        assertThat(fresh.admin().get("Issuer", "", "")).isEmpty();
        fresh.admin().delete(List.of(source.ref()), true);
        assertThat(restore(access(List.of(), true)).objects()).contains("Issuer/staff");
    }

    private static void awaitAudit(LocalHadron site, String text) {
        await().atMost(WAIT)
                .ignoreExceptionsInstanceOf(HadronException.class)
                .untilAsserted(() ->
                        assertThat(site.outputs("_hadron/audit"))
                                .extracting(Message::valueText)
                                .anyMatch(entry -> entry.contains(text)));
    }

    @Test
    @Tag("slow")
    void secretsComeOnlyOnRequest() throws Exception {
        old.admin().access().createToken("shop", List.of("viewer"));
        assertThat(source.contents(source.point()).attachments()).isEmpty();
        assertThatThrownBy(() -> restore(access(List.of(), true)))
                .hasMessageContaining("has no users and tokens");
        source.plan = WITH_ACCESS;
        source.point();
        for (RestoreOptions without : List.of(ORDERS, access(List.of(), false))) {
            restore(without);
            assertThat(fresh.admin().access().tokens())
                    .noneMatch(token -> token.name().equals("shop"));
            fresh.admin().delete(List.of(source.ref()), true);
        }
    }

    @Test
    @Tag("slow")
    void onlyAnAdminReadsHashes() {
        old.applyYaml(
                "{kind: Role, metadata: {name: backup}, spec: {cluster: operate, allow: [{namespace: '*', consume: ['*']}]}}");
        source.client = connect(old, old.token("backup"));
        source.plan = WITH_ACCESS;
        assertThatThrownBy(source::point).hasMessageContaining("FORBIDDEN");
        assertThat(source.store.files).isEmpty();
    }

    @Test
    @Tag("slow")
    void theUnreadableStateOfAPipelineIsAShortfall() throws Exception {
        old.applyYaml(
                """
                {kind: Stream, metadata: {name: secret}}
                ---
                {kind: Pipeline, metadata: {name: p}, spec: {input: orders, triggers: [a], stages: [{name: s, outputs: [{name: o, stream: secret}]}]}}
                ---
                {kind: Role, metadata: {name: team}, spec: {cluster: operate, allow: [{namespace: default, view: ['*'], consume: [orders]}]}}
                """);
        source.plan = new BackupPlan(ORDERS.streams(), BackupPlan.FULL_EVERY, null);
        assertThat(source.point().coverage().shortfalls()).isEmpty();

        source.client = connect(old, old.token("team"));
        assertThat(source.point().coverage().shortfalls())
                .singleElement()
                .asString()
                .contains("Pipeline/default/p");
    }
}
