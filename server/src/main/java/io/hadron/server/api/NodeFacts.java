package io.hadron.server.api;

import io.hadron.control.shard.Shard;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.model.ControlGroup;
import io.hadron.proto.ErrorCode;
import io.hadron.raft.ClusterController;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ShardCalls;
import java.util.List;
import java.util.function.Function;

/**
 * Facts of this node beyond the metadata, for another protocol. As with a {@link Catalog}, the
 * protocol checks the caller's rights. On virtual threads.
 */
public final class NodeFacts {
    private static final Function<NodeParts, NodeFacts> BUILDER = NodeFacts::new;

    private final NodeParts parts;

    private NodeFacts(NodeParts parts) {
        this.parts = parts;
    }

    public static NodeFacts of(ApiConnection connection) {
        return connection.api.built(BUILDER);
    }

    /** Returns the bytes that this node stores of each log. It wakes no dormant partition. */
    public List<Long> storedBytes(List<ControlGroup> groups)
            throws RequestFailure, InterruptedException {
        if (groups.isEmpty()) {
            return List.of();
        }
        // All shards share the store, which also knows the logs that are not open yet.
        Shard shard =
                parts.lookup().partitions().all().stream()
                        .findAny()
                        .orElseThrow(() ->
                                new RequestFailure(ErrorCode.TIMEOUT, "no partition is open yet"))
                        .shard();
        return ShardCalls.await(
                ShardCalls.<List<Long>>ask(
                        shard,
                        reply ->
                                reply.answer(
                                        groups.stream()
                                                .map(group ->
                                                        shard.store()
                                                                .bounds(group.id().value())
                                                                .sizeBytes())
                                                .toList())));
    }

    public List<ControllerMember> controllerMembers() {
        ClusterController controller = parts.node().controller().get();
        return controller == null ? List.of() : controller.members();
    }
}
