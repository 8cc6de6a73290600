package io.hadron.server.api.node;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.proto.wire.RebalanceResponse;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.cluster.ClusterSight;

/**
 * Balances replicas and leaders on request. The controller's leader does the same periodically.
 * Both may plan at the same time, since each change names the term that it was planned for.
 */
record RebalanceAnswers(ControllerCommands commands, FreshMetadata metadata, ClusterSight cluster) {
    private static final Rebalancer.Limits LIMITS =
            new Rebalancer.Limits(Rebalancer.Limits.COPIES, 200, true, true);

    RebalanceResponse rebalance() throws RequestFailure, InterruptedException {
        int moves = 0;
        for (MetadataCommand command : cluster.plan(metadata.fresh(), LIMITS)) {
            MetadataOutcome outcome = commands.send(command);
            if (outcome instanceof MetadataOutcome.TermsStarted terms) {
                moves += terms.started().size();
            } else if (outcome instanceof MetadataOutcome.LearnersSet learners) {
                moves += learners.changed().size();
            }
        }
        return RebalanceResponse.newBuilder().setMoves(moves).build();
    }
}
