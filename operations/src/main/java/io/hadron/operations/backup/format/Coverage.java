package io.hadron.operations.backup.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.core.model.FeatureLevel;
import io.hadron.operations.Json;
import io.hadron.operations.StoredTexts;
import java.util.ArrayList;
import java.util.List;

/**
 * How much of its cluster a point holds, and at what cost.
 *
 * @param featureLevel the level of the saved cluster; 0 = unknown, and below 14
 * @param instances the open instances whose state the point has
 * @param heldMs commits and outputs have waited for the cut at most this long
 * @param missing each part that the point lacks, with the reason
 */
public record Coverage(int featureLevel, long instances, long heldMs, List<String> missing) {
    public static final Coverage UNKNOWN = new Coverage(0, 0, 0, List.of());

    public Coverage {
        missing = List.copyOf(missing);
    }

    /** Released commands can read the points of a cluster that is not upgraded. */
    public static int formatAt(int featureLevel) {
        return featureLevel >= FeatureLevel.SURVIVAL ? 2 : 1;
    }

    /** Returns the text in {@code missing} for a whole namespace. */
    public static String ofNamespace(String name, String why) {
        return "the namespace " + name + " (" + why + ")";
    }

    /** Returns the text in {@code missing} for a stream that needs a partition without a leader. */
    public static String ofStream(String name, String partition) {
        return "the unavailable stream " + name + " (" + partition + " has no leader)";
    }

    /** Returns the start of the text in {@code missing} for a stream's damaged consumer log. */
    public static String ofProgress(String stream) {
        return "the damaged progress of " + stream;
    }

    /** Returns the whole parts that the point lacks, such as namespaces, without the reasons. */
    public List<String> lackedParts() {
        return missing.stream()
                .filter(StoredTexts::isWholePart)
                .map(part -> part.split(" \\(", 2)[0])
                .toList();
    }

    /** Returns the namespaces that were left out so that the others could be saved. */
    public List<String> lackedNamespaces() {
        return StoredTexts.namespaces(missing);
    }

    /** Returns the parts that the run was asked to save, and could not. They make it fail. */
    public List<String> shortfalls() {
        List<String> parts = new ArrayList<>();
        if (!lackedNamespaces().isEmpty()) {
            parts.add("the namespaces " + String.join(", ", lackedNamespaces()));
        }
        missing.stream()
                .filter(part -> StoredTexts.isRefusedState(part) || StoredTexts.isDamage(part))
                .forEach(parts::add);
        return parts;
    }

    public int format() {
        return formatAt(featureLevel);
    }

    /** Older commands would take damage for a deletion, and let its last copy expire. */
    int manifestFormat() {
        return missing.stream().anyMatch(StoredTexts::isDamage) ? 3 : format();
    }

    ObjectNode addTo(ObjectNode json) {
        json.put("featureLevel", featureLevel).put("instances", instances).put("heldMs", heldMs);
        missing.forEach(json.putArray("missing")::add);
        return json;
    }

    static Coverage of(JsonNode json) {
        return new Coverage(
                json.path("featureLevel").asInt(),
                json.path("instances").asLong(),
                json.path("heldMs").asLong(),
                Json.texts(json.path("missing")));
    }
}
