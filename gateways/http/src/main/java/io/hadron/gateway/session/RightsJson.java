package io.hadron.gateway.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.core.model.RoleSpec;
import io.hadron.operations.Json;
import java.util.Comparator;
import java.util.List;

/** The rights of several roles, in the form of one role's spec. */
final class RightsJson {
    private RightsJson() {}

    static ObjectNode of(List<RoleSpec> roles) {
        RoleSpec.ClusterRight cluster =
                roles.stream()
                        .map(RoleSpec::cluster)
                        .max(Comparator.naturalOrder())
                        .orElse(RoleSpec.ClusterRight.NONE);
        ObjectNode rights = Json.object().put("cluster", cluster.text());
        roles.stream()
                .flatMap(role -> role.allow().stream())
                .distinct()
                .map(RightsJson::rule)
                .forEach(rights.putArray("allow")::add);
        return rights;
    }

    private static ObjectNode rule(RoleSpec.Rule rule) {
        ObjectNode node = Json.object().put("namespace", rule.namespace());
        rule.patterns()
                .forEach((verb, patterns) -> patterns.forEach(node.putArray(verb.text())::add));
        return node;
    }
}
