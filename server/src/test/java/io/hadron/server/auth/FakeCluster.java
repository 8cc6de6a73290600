package io.hadron.server.auth;

import io.hadron.control.node.CommandSender;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ScramVerifier;
import io.hadron.core.model.TokenHash;
import io.hadron.proto.AccessTokens;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The metadata of a cluster, a node that lags behind it, and clocks that a test sets. */
final class FakeCluster implements CommandSender {
    final AtomicLong wallMs = new AtomicLong(1_000_000_000);
    final AtomicLong steadyMs = new AtomicLong();
    final Clocks clocks = new Clocks(() -> Instant.ofEpochMilli(wallMs.get()), steadyMs::get);
    final AtomicInteger reads = new AtomicInteger();
    final Confirmations confirmations = new Confirmations(this::read, steadyMs::get, 120_000);
    volatile MetadataState committed =
            MetadataMachine.apply(
                            MetadataState.genesis(),
                            1,
                            new MetadataCommand.RaiseLevel(null, FeatureLevel.NEWEST, 1))
                    .state();
    volatile MetadataState local = committed;

    /** Reads wait for this, and fail with it. */
    volatile CompletableFuture<Boolean> link = CompletableFuture.completedFuture(true);

    void cutOff() {
        link = CompletableFuture.failedFuture(new IOException("no leader"));
    }

    void reconnect() {
        link = CompletableFuture.completedFuture(true);
    }

    AccessView access() {
        return local.access();
    }

    String token(String name, String role) {
        String token = AccessTokens.draw();
        commit(
                new AccessCommand.CreateToken(
                        name, hash(token), List.of(role), "anonymous", 0, 1, ScramVerifier.NONE));
        return token;
    }

    static TokenHash hash(String token) {
        return TokenHash.of(AccessTokens.hash(token));
    }

    synchronized MetadataOutcome commit(MetadataCommand command) {
        var step = MetadataMachine.apply(committed, committed.version() + 1, command);
        committed = step.state();
        return step.outcome();
    }

    @Override
    public CompletionStage<SubmitResult> submit(MetadataCommand command) {
        return link.handle((_, failure) ->
                failure == null
                        ? new SubmitResult.Done(commit(command))
                        : new SubmitResult.Unavailable("no leader"));
    }

    private CompletionStage<?> read() {
        MetadataState atStart = committed;
        reads.incrementAndGet();
        return link.thenRun(() -> local = atStart);
    }
}
