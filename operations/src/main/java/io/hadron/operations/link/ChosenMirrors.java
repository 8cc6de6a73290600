package io.hadron.operations.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.schema.ObjectJson;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The mirrors of one promotion and their following groups, by their full names. */
final class ChosenMirrors {
    final SortedMap<String, ObjectNode> streams = new TreeMap<>();
    final SortedMap<String, ObjectNode> groups = new TreeMap<>();
    final Set<String> promotedBefore = new HashSet<>();
    private final Promotion.Order order;

    /** Chooses among all streams and groups. Refuses a choice that cannot be promoted. */
    ChosenMirrors(Promotion.Order order, List<ObjectInfo> objects) {
        this.order = order;
        objects.stream()
                .filter(info ->
                        order.link().equals(Json.text(ObjectJson.facts(info), "promotedFrom")))
                .forEach(info -> promotedBefore.add(MirrorDocuments.name(info.ref())));
        Set<String> named = new HashSet<>(order.streams());
        Set<String> staying = new HashSet<>();
        for (ObjectNode object : ObjectJson.all(objects).toList()) {
            JsonNode mirror = object.at("/spec/mirror");
            if (mirror.asBoolean()) {
                groups.put(name(object), object);
            } else if (mirror.path("link").asText().equals(order.link())
                    && (named.isEmpty() || named.contains(name(object)))) {
                streams.put(name(object), object);
            } else if (mirror.isObject()) {
                staying.add(name(object));
            }
        }
        requireMirrors();
        groups.values().removeIf(group -> !streams.containsKey(streamOf(group)));
        groups.values().forEach(group -> checkLetters(group, staying));
    }

    boolean isWholeLink() {
        return order.streams().isEmpty();
    }

    private void requireMirrors() {
        for (String name : order.streams()) {
            if (!streams.containsKey(name) && !promotedBefore.contains(name)) {
                throw noMirror(" " + name);
            }
        }
        if (streams.isEmpty() && promotedBefore.isEmpty()) {
            throw noMirror("");
        }
    }

    private OperationFailure noMirror(String name) {
        return new OperationFailure(
                FailureKind.NOT_FOUND,
                "the link " + order.link() + " has no mirror" + name,
                "list its mirrors with: hadron link status " + order.link());
    }

    /** The cluster checks this too, but not in a dry run. */
    private static void checkLetters(ObjectNode group, Set<String> staying) {
        String letters = qualified(group, "/spec/deadLetter");
        if (staying.contains(letters)) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the group "
                            + name(group)
                            + " would write its dead letters into the mirror "
                            + letters,
                    "promote " + letters + " too");
        }
    }

    static boolean isGroup(ObjectNode object) {
        return object.path("kind").asText().equals("Group");
    }

    static String name(ObjectNode object) {
        return qualified(object, "/name");
    }

    static String streamOf(ObjectNode group) {
        return qualified(group, "/spec/stream");
    }

    private static String qualified(ObjectNode object, String path) {
        return object.path("namespace").asText() + "/" + object.at(path).asText();
    }
}
