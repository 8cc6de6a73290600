package io.hadron.raft.command;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.controller.SubmitResult.Done;
import io.hadron.core.cluster.controller.SubmitResult.Unavailable;
import io.hadron.core.cluster.controller.SubmitResult.Unknown;
import io.hadron.core.cluster.machine.FeatureLevelGate;
import io.hadron.raft.ControllerMetrics;
import io.hadron.raft.codec.CommandCodec;
import io.hadron.raft.codec.OutcomeMessage;
import io.hadron.raft.codec.UnreadableEntryException;
import io.hadron.raft.command.Requester.NoAnswerException;
import io.hadron.raft.host.RaftSettings;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/**
 * Submits commands to the leader. After a failure, the result says whether the command may have
 * taken effect.
 */
public final class Submitter {
    private final Requester requester;
    private final long timeoutMs;
    private final ControllerMetrics metrics;

    public Submitter(Requester requester, Duration timeout, ControllerMetrics metrics) {
        this.requester = requester;
        this.timeoutMs = timeout.toMillis();
        this.metrics = metrics;
    }

    public CompletableFuture<SubmitResult> submit(MetadataCommand command) {
        long start = System.nanoTime();
        byte[] bytes = CommandCodec.encode(command);
        if (bytes.length > RaftSettings.MAX_COMMAND_BYTES) {
            return CompletableFuture.completedFuture(
                    new Unavailable(
                            "the change is too large: "
                                    + bytes.length
                                    + " bytes, "
                                    + RaftSettings.MAX_COMMAND_BYTES
                                    + " are allowed"));
        }
        Message message = Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes));
        String name = command.getClass().getSimpleName();
        return requester
                .ask(
                        RaftClientRequest.writeRequestType(),
                        message,
                        Requester.Where.LEADER,
                        timeoutMs)
                .handle(Submitter::result)
                .whenComplete((answer, never) ->
                        metrics.answered(name, System.nanoTime() - start, answer instanceof Done));
    }

    /**
     * Submits a command that was too new for this node's metadata, if the level has just been
     * raised. Otherwise refuses it without a log entry.
     */
    public CompletionStage<SubmitResult> submitIfLevelAllows(
            MetadataCommand command, CompletionStage<MetadataView> fresh) {
        return fresh.handle(
                        (view, failure) -> {
                            if (view != null && !FeatureLevelGate.isTooNew(view, command)) {
                                return submit(command);
                            }
                            return CompletableFuture.<SubmitResult>completedFuture(
                                    view == null
                                            ? new Unavailable(
                                                    "no controller confirms the cluster's feature level")
                                            : new Done(FeatureLevelGate.refusal(view, command)));
                        })
                .thenCompose(result -> result);
    }

    private static SubmitResult result(
            @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null) {
            try {
                return new Done(OutcomeMessage.read(reply.getMessage()));
            } catch (UnreadableEntryException e) {
                return new Unknown("the leader's answer cannot be read: " + e.getMessage());
            }
        }
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof NoAnswerException none)) {
            return new Unknown("the controller failed: " + cause);
        }
        return none.isUncertain()
                ? new Unknown(
                        "the controller has not confirmed the change, which may still take effect: "
                                + none.getMessage())
                : new Unavailable("no controller takes commands now: " + none.getMessage());
    }
}
