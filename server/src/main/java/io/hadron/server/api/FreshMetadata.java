package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.ErrorCode;
import io.hadron.raft.ClusterController;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Metadata that contain all changes confirmed before the call. Each call asks the leader of the
 * cluster controller, so use it only where older metadata would give a wrong answer. On virtual
 * threads.
 */
final class FreshMetadata {
    private static final long TIMEOUT_MS = 5_000;

    private final Supplier<@Nullable ClusterController> controller;

    FreshMetadata(Supplier<@Nullable ClusterController> controller) {
        this.controller = controller;
    }

    MetadataView fresh() throws RequestFailure, InterruptedException {
        ClusterController known = controller.get();
        if (known == null) {
            throw new RequestFailure(ErrorCode.NOT_READY, "the cluster controller is starting");
        }
        try {
            return known.fresh().toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RequestFailure(
                    ErrorCode.CONTROLLER_UNAVAILABLE, "the cluster controller has no leader now");
        }
    }
}
