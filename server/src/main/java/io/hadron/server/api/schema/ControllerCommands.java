package io.hadron.server.api.schema;

import io.hadron.control.node.CommandSender;
import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Outcome;
import io.hadron.server.api.calls.RequestFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Sends commands to the cluster controller and waits for their outcomes. On virtual threads. */
public final class ControllerCommands {
    private final CommandSender sender;

    public ControllerCommands(CommandSender sender) {
        this.sender = sender;
    }

    CompletableFuture<SubmitResult> submit(MetadataCommand command) {
        return sender.submit(command).toCompletableFuture();
    }

    public MetadataOutcome send(MetadataCommand command)
            throws RequestFailure, InterruptedException {
        SubmitResult result;
        try {
            result = submit(command).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "a command must not fail with an exception", e.getCause());
        }
        return switch (result) {
            case SubmitResult.Done done -> done.outcome();
            case SubmitResult.Unavailable no -> throw unavailable(no.reason(), Outcome.DEFINITE);
            case SubmitResult.Unknown unknown ->
                    throw unavailable(unknown.reason(), Outcome.UNKNOWN);
        };
    }

    /** As {@link #send}, but a rejection fails the request. */
    public MetadataOutcome commit(MetadataCommand command)
            throws RequestFailure, InterruptedException {
        MetadataOutcome outcome = send(command);
        if (outcome instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        return outcome;
    }

    private static RequestFailure unavailable(String reason, Outcome outcome) {
        return new RequestFailure(
                Failures.builder(ErrorCode.CONTROLLER_UNAVAILABLE, reason)
                        .setOutcome(outcome)
                        .build());
    }
}
