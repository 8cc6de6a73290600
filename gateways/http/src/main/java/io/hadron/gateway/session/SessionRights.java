package io.hadron.gateway.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.core.model.RoleSpec;
import io.hadron.operations.Json;
import io.hadron.operations.OneOf;
import io.hadron.operations.Schema;
import java.util.Comparator;
import java.util.List;

/**
 * The rights of several roles, in the form of one role's spec.
 *
 * @param cluster the highest right on the cluster
 * @param allow the rules of all roles
 */
record SessionRights(
        @OneOf({"none", "view", "operate", "admin"}) String cluster,
        List<@Schema("RightsRule") ObjectNode> allow) {
    static SessionRights of(List<RoleSpec> roles) {
        RoleSpec.ClusterRight cluster =
                roles.stream()
                        .map(RoleSpec::cluster)
                        .max(Comparator.naturalOrder())
                        .orElse(RoleSpec.ClusterRight.NONE);
        return new SessionRights(
                cluster.text(),
                roles.stream()
                        .flatMap(role -> role.allow().stream())
                        .distinct()
                        .map(SessionRights::rule)
                        .toList());
    }

    private static ObjectNode rule(RoleSpec.Rule rule) {
        ObjectNode node = Json.object().put("namespace", rule.namespace());
        rule.patterns()
                .forEach((verb, patterns) -> patterns.forEach(node.putArray(verb.text())::add));
        return node;
    }
}
