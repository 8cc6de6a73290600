package io.hadron.server.node;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.raft.ClusterController;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The cluster controller, for parts of the node that exist before it has started. Any thread. */
final class ControllerLink implements CommandSender {
    private volatile @Nullable ClusterController started;

    void started(ClusterController controller) {
        started = controller;
    }

    @Override
    public CompletionStage<SubmitResult> submit(MetadataCommand command) {
        ClusterController known = started;
        return known == null
                ? CompletableFuture.completedFuture(
                        new SubmitResult.Unavailable("the cluster controller is starting"))
                : known.submit(command);
    }

    /** The newest metadata that have reached this node. */
    MetadataView metadata() {
        return controller().current();
    }

    /**
     * The controller.
     *
     * @throws IllegalStateException if it has not started
     */
    ClusterController controller() {
        ClusterController known = started;
        if (known == null) {
            throw new IllegalStateException("the cluster controller has not started");
        }
        return known;
    }

    /** The controller, or null if it has not started. */
    @Nullable ClusterController orNull() {
        return started;
    }

    boolean isLeader() {
        ClusterController known = started;
        return known != null && known.isLeader();
    }
}
