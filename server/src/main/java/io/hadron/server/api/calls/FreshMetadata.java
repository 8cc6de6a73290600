package io.hadron.server.api.calls;

import io.hadron.control.copy.SuccessorCheck;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroupId;
import io.hadron.proto.ErrorCode;
import io.hadron.raft.ClusterController;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Metadata that contain all changes confirmed before the call. Each call asks the leader of the
 * cluster controller, so use it only where older metadata would give a wrong answer. On virtual
 * threads.
 */
public final class FreshMetadata {
    private static final long TIMEOUT_MS = 5_000;
    private static final long CATCH_UP_MS = 1_000;

    private final Supplier<@Nullable ClusterController> controller;

    public FreshMetadata(Supplier<@Nullable ClusterController> controller) {
        this.controller = controller;
    }

    public MetadataView fresh() throws RequestFailure, InterruptedException {
        return fresh(TIMEOUT_MS);
    }

    /** Brings this node's metadata up to date, if that takes only a moment. Returns true if so. */
    public boolean catchUp() throws InterruptedException {
        return catchUp(CATCH_UP_MS);
    }

    public boolean catchUp(long timeoutMs) throws InterruptedException {
        try {
            fresh(timeoutMs);
            return true;
        } catch (RequestFailure e) {
            return false;
        }
    }

    /** A {@link SuccessorCheck}. Any thread. */
    public void isNewest(long group, long term, Consumer<Boolean> then) {
        ClusterController known = controller.get();
        if (known == null) {
            then.accept(false);
            return;
        }
        CompletableFuture<?> _ =
                known.fresh()
                        .thenApply(view -> view.controlGroup(new ControlGroupId(group)))
                        .toCompletableFuture()
                        .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .whenComplete(
                                (found, _) -> then.accept(found != null && found.term() == term));
    }

    private MetadataView fresh(long timeoutMs) throws RequestFailure, InterruptedException {
        ClusterController known = controller.get();
        if (known == null) {
            throw new RequestFailure(ErrorCode.NOT_READY, "the cluster controller is starting");
        }
        try {
            return known.fresh().toCompletableFuture().get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RequestFailure(
                    ErrorCode.CONTROLLER_UNAVAILABLE, "the cluster controller has no leader now");
        }
    }
}
