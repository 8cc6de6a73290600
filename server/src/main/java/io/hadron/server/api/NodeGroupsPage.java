package io.hadron.server.api;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.quorum.LostMajority;
import io.hadron.core.cluster.quorum.OnlyCopies;
import io.hadron.core.cluster.quorum.OnlyCopies.OnlyCopy;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.NodeGroup;
import io.hadron.proto.wire.NodeGroupsRequest;
import io.hadron.proto.wire.NodeGroupsResponse;
import io.hadron.server.api.calls.RequestFailure;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists the control groups of a node, one page for each request. */
final class NodeGroupsPage {
    static final int MAX_PAGE = 1_000;

    private NodeGroupsPage() {}

    static NodeGroupsResponse of(
            MetadataView view, Map<NodeId, Set<Long>> stopped, NodeGroupsRequest request)
            throws RequestFailure {
        NodeId node = node(view, request.getNode());
        NavigableMap<Long, NodeGroup> all =
                switch (request.getRole()) {
                    case "leader" ->
                            those(
                                    view,
                                    node,
                                    group -> Dormancy.countedLeader(view, group).equals(node));
                    case "learner" -> those(view, node, group -> group.learners().contains(node));
                    case "stopped" -> {
                        Set<Long> ids = stopped.getOrDefault(node, Set.of());
                        yield those(view, node, group -> ids.contains(group.id().value()));
                    }
                    case "only-copy" -> {
                        Set<ControlGroupId> ids =
                                OnlyCopies.of(view, node).stream()
                                        .filter(OnlyCopy::lastLive)
                                        .map(OnlyCopy::group)
                                        .collect(Collectors.toSet());
                        yield those(view, node, group -> ids.contains(group.id()));
                    }
                    case "survivor" -> survivors(view, node);
                    default ->
                            throw new RequestFailure(
                                    ErrorCode.INVALID_REQUEST,
                                    "there is no role " + request.getRole());
                };
        int asked = request.getLimit();
        int limit = asked < 1 || asked > MAX_PAGE ? MAX_PAGE : asked;
        return page(all.tailMap(request.getAfter(), false), limit);
    }

    private static NodeGroupsResponse page(Map<Long, NodeGroup> left, int limit) {
        NodeGroupsResponse.Builder response = NodeGroupsResponse.newBuilder();
        long last = 0;
        for (Map.Entry<Long, NodeGroup> group : left.entrySet()) {
            if (response.getGroupsCount() == limit) {
                return response.setNext(last).build();
            }
            response.addGroups(group.getValue());
            last = group.getKey();
        }
        return response.build();
    }

    private static NavigableMap<Long, NodeGroup> those(
            MetadataView view, NodeId node, Predicate<ControlGroup> wanted) {
        NavigableMap<Long, NodeGroup> found = new TreeMap<>();
        for (ControlGroup group : view.controlGroupsOn(node)) {
            if (wanted.test(group)) {
                found.put(group.id().value(), wire(view, group).build());
            }
        }
        return found;
    }

    private static NavigableMap<Long, NodeGroup> survivors(MetadataView view, NodeId node) {
        NavigableMap<Long, NodeGroup> found = new TreeMap<>();
        for (LostMajority.Survivor lost : LostMajority.of(view, node)) {
            NodeGroup.Builder group = wire(view, lost.data());
            lost.others().forEach(other -> group.addOthers(other.toString()));
            found.put(lost.data().id().value(), group.build());
        }
        return found;
    }

    private static NodeGroup.Builder wire(MetadataView view, ControlGroup group) {
        var stream = view.stream(group.stream());
        return NodeGroup.newBuilder()
                .setKind(group.kind().name())
                .setStream(stream == null ? group.stream().toString() : stream.name().toString())
                .setPartition(group.partition());
    }

    private static NodeId node(MetadataView view, String text) throws RequestFailure {
        return view.nodes().stream()
                .map(info -> info.id())
                .filter(id -> id.toString().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new RequestFailure(ErrorCode.UNKNOWN_OBJECT, "there is no node " + text));
    }
}
