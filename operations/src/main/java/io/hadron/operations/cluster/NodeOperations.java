package io.hadron.operations.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.NodeRole;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Operations on single nodes. {@link Draining} empties a node. */
public final class NodeOperations {
    private static final List<Map.Entry<String, NodeRole>> ROLES =
            List.of(
                    Map.entry("onlyCopies", NodeRole.ONLY_COPY),
                    Map.entry("stopped", NodeRole.STOPPED),
                    Map.entry("learners", NodeRole.LEARNER),
                    Map.entry("leaders", NodeRole.LEADER));

    private NodeOperations() {}

    public static List<ObjectNode> list(Call call) {
        return call.admin().status().nodes().stream().map(ClusterJson::of).toList();
    }

    /** Returns a node, with at most {@code limit} control groups for each of its roles. */
    public static ObjectNode describe(Call call, String id, int limit) {
        ObjectNode node = ClusterJson.described(Nodes.find(call, id));
        try {
            ObjectNode groups = node.objectNode();
            for (Map.Entry<String, NodeRole> role : ROLES) {
                ArrayNode names = groups.putArray(role.getKey());
                call.admin()
                        .nodeGroups(id, role.getValue(), limit)
                        .forEach(group -> names.add(group.name()));
            }
            node.set("groups", groups);
        } catch (HadronException.Defect e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            call.say("the answering node is too old to list control groups");
        }
        return node;
    }

    public static ObjectNode setMode(Call call, String id, NodeMode mode) {
        Nodes.find(call, id);
        return ClusterJson.of(call.admin().nodeMode(id, mode));
    }

    /** Sets the zone and the rack of a node; null = unchanged, empty = none. */
    public static ObjectNode place(
            Call call, String id, @Nullable String zone, @Nullable String rack) {
        Map<String, String> place = new TreeMap<>();
        if (zone != null) {
            place.put("zone", zone);
        }
        if (rack != null) {
            place.put("rack", rack);
        }
        if (place.isEmpty()) {
            throw OperationFailure.usage("there is nothing to set", "name --zone, --rack or both");
        }
        Nodes.find(call, id);
        return ClusterJson.described(call.admin().nodePlace(id, place));
    }

    public static ObjectNode remove(Call call, String id, boolean acceptLoss) {
        List<String> lost = call.admin().removeNode(id, acceptLoss);
        ObjectNode result = Json.object().put("node", id).put("removed", true);
        ClusterJson.texts(result.putArray("lost"), lost);
        return result;
    }
}
