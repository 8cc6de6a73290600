package io.hadron.operations.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.CallerDescription;
import io.hadron.operations.Json;

/** A caller as a tree, for the routes of sessions. */
public final class AccessJson {
    private AccessJson() {}

    public static ObjectNode of(CallerDescription caller) {
        return (ObjectNode) Json.tree(CallerDetails.of(caller));
    }
}
