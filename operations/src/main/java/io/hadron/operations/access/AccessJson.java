package io.hadron.operations.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.AccessToken;
import io.hadron.client.admin.CallerDescription;
import io.hadron.client.admin.UserAccount;
import io.hadron.operations.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Callers, tokens and users as JSON. Times are ISO 8601 texts, or null for never. */
public final class AccessJson {
    private AccessJson() {}

    public static ObjectNode of(CallerDescription caller) {
        ObjectNode node =
                withRoles("caller", caller.id(), caller.roles())
                        .put("expires", time(caller.expires()))
                        .put("session", caller.session())
                        .put("mode", caller.mode());
        caller.documents().forEach(node.putArray("documents")::add);
        return node;
    }

    static ObjectNode of(AccessToken token) {
        return withRoles("name", token.name(), token.roles())
                .put("created", time(token.created()))
                .put("createdBy", token.createdBy())
                .put("expires", time(token.expires()))
                .put("lastUsed", time(token.lastUsed()));
    }

    static ObjectNode of(UserAccount user) {
        return withRoles("name", user.name(), user.roles())
                .put("created", time(user.created()))
                .put("createdBy", user.createdBy());
    }

    private static ObjectNode withRoles(String field, String name, List<String> roles) {
        ObjectNode node = Json.object().put(field, name);
        roles.forEach(node.putArray("roles")::add);
        return node;
    }

    private static @Nullable String time(@Nullable Instant time) {
        return time == null ? null : time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
