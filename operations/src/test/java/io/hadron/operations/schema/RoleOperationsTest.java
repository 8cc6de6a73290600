package io.hadron.operations.schema;

import static io.hadron.operations.LocalCall.NAMES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.operations.Json;
import io.hadron.operations.LocalCall;
import io.hadron.operations.OperationFailure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RoleOperationsTest {
    private static final String DOCUMENTS =
            """
            kind: Role
            metadata: {name: billing}
            spec: {allow: [{namespace: shop, consume: [orders]}]}
            ---
            kind: Issuer
            metadata: {name: corp}
            spec:
              issuer: http://localhost:1
              audience: "true"
              login: true
              roles: [{role: billing}]
            ---
            kind: Namespace
            metadata: {name: shop}
            spec: {quota: {partitions: 2}}
            ---
            kind: Stream
            metadata: {namespace: shop, name: orders}
            spec: {partitions: 2}
            """;

    @AutoClose private static final LocalCall CALL = LocalCall.start();

    @BeforeAll
    static void apply() {
        ChangeOperations.apply(CALL, ChangeSet.of("a", DOCUMENTS), LeftoverPolicy.REFUSE);
    }

    @Test
    void rolesAreListedOnlyByKindAndInEveryNamespace() {
        assertThat(ObjectOperations.list(CALL, "", ""))
                .extracting(info -> info.ref().kind())
                .containsOnly("Namespace", "Stream", "Group");
        assertThat(ObjectOperations.list(CALL, "Role", "shop"))
                .extracting(info -> info.ref().name())
                .containsExactly("admin", "billing", "operator", "viewer");
    }

    @Test
    void listedRolesCanBeAppliedAndABranchTakesNoBuiltInRole() {
        String all = ObjectOperations.documents(ObjectOperations.list(CALL, "Role", ""));
        var applied =
                ChangeOperations.apply(
                        CALL,
                        ChangeSet.of("all", all).withBranch("main", 1),
                        LeftoverPolicy.REFUSE);
        assertThat(applied.json().summary().none()).isEqualTo(4);
        var admin = Json.tree(ObjectOperations.describe(CALL, NAMES.parse("role/admin")));
        assertThat(admin.path("branch").asText()).isEmpty();
        assertThat(admin.path("id").asLong()).isZero();
    }

    @Test
    void jsonKeepsTheTypesOfFields() {
        var spec =
                Json.tree(ObjectOperations.describe(CALL, NAMES.parse("Issuer/corp"))).path("spec");
        assertThat(spec.path("login").booleanValue()).isTrue();
        assertThat(spec.path("audience").textValue()).isEqualTo("true");
    }

    @Test
    void aPlanWarnsOfEndingSessionsAndOfAQuotaBelowTheUse() {
        String changed = DOCUMENTS.replace("login: true", "login: false").replace("2}}", "1}}");
        assertThat(
                        ChangeOperations.plan(
                                        CALL, ChangeSet.of("a", changed), LeftoverPolicy.REFUSE)
                                .json()
                                .toString())
                .contains("its sessions end", "no partition can be added");
    }

    @Test
    void onlyAnUnusedRoleCanBeDeleted() {
        ChangeOperations.apply(
                CALL,
                ChangeSet.of("a", "kind: Role\nmetadata: {name: spare}"),
                LeftoverPolicy.REFUSE);
        delete("Role/spare");
        assertThatThrownBy(() -> delete("Role/spare"))
                .hasMessageContaining("there is no Role/spare");
        assertThatThrownBy(() -> delete("Role/billing"))
                .isInstanceOfSatisfying(
                        HadronException.class, e -> assertThat(e.code()).hasToString("IN_USE"))
                .hasMessageContaining("Issuer/corp");
        assertThatThrownBy(() -> delete("Role/viewer")).hasMessageContaining("built in");
    }

    @Test
    void wrongNamesGetAdvice() {
        Map.of(
                        "Role/biling",
                        "Did you mean billing?",
                        "Role/shop/billing",
                        "write Role/NAME",
                        "Token/ci",
                        "hadron token list")
                .forEach((name, advice) ->
                        assertThatThrownBy(() -> delete(name))
                                .isInstanceOfSatisfying(
                                        OperationFailure.class,
                                        e -> assertThat(e.advice()).contains(advice)));
    }

    @Test
    void streamCreateKeepsTheQuota() {
        var stream =
                new NewStream(
                        NAMES.ref("Stream", "shop/more"), 1, null, null, null, false, null, null);
        assertThatThrownBy(() -> ChangeOperations.createStream(CALL, stream, false))
                .hasMessageContaining("its quota is 2");
    }

    private static void delete(String name) {
        ChangeOperations.delete(CALL, List.of(NAMES.parse(name)), false, true, false);
    }
}
