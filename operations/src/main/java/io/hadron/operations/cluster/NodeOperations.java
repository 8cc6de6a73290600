package io.hadron.operations.cluster;

import io.hadron.client.HadronException;
import io.hadron.client.admin.NodeGroup;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.NodeRole;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Operations on single nodes. {@link Draining} empties a node. */
public final class NodeOperations {

    private NodeOperations() {}

    public static List<NodeRow> list(Call call) {
        return call.admin().status().nodes().stream().map(NodeRow::of).toList();
    }

    /** Returns a node, with at most {@code limit} control groups for each of its roles. */
    public static DescribedNode describe(Call call, String id, int limit) {
        NodeDetails node = NodeDetails.of(Nodes.find(call, id));
        Function<NodeRole, List<String>> names =
                role ->
                        call.admin().nodeGroups(id, role, limit).stream()
                                .map(NodeGroup::name)
                                .toList();
        try {
            return new DescribedNode(
                    node,
                    new DescribedNode.Groups(
                            names.apply(NodeRole.ONLY_COPY),
                            names.apply(NodeRole.STOPPED),
                            names.apply(NodeRole.LEARNER),
                            names.apply(NodeRole.LEADER)));
        } catch (HadronException.Defect e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            call.say("the answering node is too old to list control groups");
            return new DescribedNode(node, null);
        }
    }

    public static NodeRow setMode(Call call, String id, NodeMode mode) {
        Nodes.find(call, id);
        return NodeRow.of(call.admin().nodeMode(id, mode));
    }

    /** Sets the zone and the rack of a node; null = unchanged, empty = none. */
    public static NodeDetails place(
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
        return NodeDetails.of(call.admin().nodePlace(id, place));
    }

    public static RemovedNode remove(Call call, String id, boolean acceptLoss) {
        return new RemovedNode(id, true, call.admin().removeNode(id, acceptLoss));
    }
}
