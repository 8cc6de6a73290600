package io.hadron.server.api.node;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataCommand.RaiseLevel;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.machine.LevelPlan;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Problem;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.UpgradeRequest;
import io.hadron.proto.wire.UpgradeResponse;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.SchemaWireCodec;

/** Raises the cluster's feature level. On virtual threads. */
record UpgradeAnswers(ControllerCommands commands, FreshMetadata metadata) {

    UpgradeResponse upgrade(UpgradeRequest request) throws RequestFailure, InterruptedException {
        MetadataView view = metadata.fresh();
        LevelPlan plan = LevelPlan.of(view);
        RaiseLevel command = command(view, plan);
        requireAllowed(view, command);
        if (!request.getDryRun() && plan.to() > plan.from()) {
            raise(command);
        }
        return UpgradeResponse.newBuilder()
                .setFrom(plan.from())
                .setTo(plan.to())
                .addAllBrings(FeatureLevel.brings(plan.from(), plan.to()))
                .build();
    }

    private static RaiseLevel command(MetadataView view, LevelPlan plan) {
        return new RaiseLevel(view.clusterId(), plan.wanted(), System.currentTimeMillis());
    }

    /**
     * Refuses the command while an older node is a member: that node could not read it in its log.
     */
    private static void requireAllowed(MetadataView view, RaiseLevel command)
            throws RequestFailure {
        Problem problem = LevelPlan.refusal(view, command);
        if (problem != null) {
            throw new RequestFailure(
                    Failures.builder(ErrorCode.IN_USE, problem.message())
                            .setAdvice(problem.advice())
                            .build());
        }
    }

    private void raise(RaiseLevel command) throws RequestFailure, InterruptedException {
        MetadataOutcome outcome;
        try {
            outcome = commands.send(command);
        } catch (RequestFailure e) {
            requireAllowed(metadata.fresh(), command); // an older node may have joined meanwhile
            throw e;
        }
        switch (outcome) {
            case MetadataOutcome.LevelRaised _ -> {}
            case MetadataOutcome.Rejected rejected ->
                    throw SchemaWireCodec.rejected(rejected.problems());
            default -> throw new RequestFailure(ErrorCode.INTERNAL, "answered with " + outcome);
        }
    }
}
