package io.hadron.operations.cluster;

import io.hadron.client.admin.ClusterStatus;
import io.hadron.core.model.Spelling;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.List;

/** Finds nodes by their id. */
final class Nodes {
    private Nodes() {}

    /**
     * Returns the node with this id.
     *
     * @throws OperationFailure if there is no such node; suggests similar ids
     */
    static ClusterStatus.Node find(Call call, String id) {
        return find(call.admin().status(), id);
    }

    static ClusterStatus.Node find(ClusterStatus status, String id) {
        return status.nodes().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> missing(status.nodes(), id));
    }

    private static OperationFailure missing(List<ClusterStatus.Node> nodes, String id) {
        List<String> ids = nodes.stream().map(ClusterStatus.Node::id).toList();
        return new OperationFailure(
                FailureKind.NOT_FOUND,
                "there is no node " + id,
                (Spelling.didYouMean(id, ids) + " List them: hadron node list").strip());
    }
}
