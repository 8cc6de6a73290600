package io.hadron.server.admin;

import io.hadron.proto.wire.Failure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Decides who may read the pages other than {@code /health} and {@code /ready}. */
@FunctionalInterface
public interface PageGuard {
    /**
     * Completes with the refusal, if there is one. Must not block.
     *
     * @param token the bearer token; empty if the request has none
     * @param address the client's host and port
     */
    CompletableFuture<Optional<Failure>> refusal(String token, String address);
}
