package io.hadron.server.api;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.AccessCommand;
import io.hadron.core.cluster.AccessView;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.SecurityMode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.AccessSyncRequest;
import io.hadron.proto.wire.AccessSyncResponse;
import io.hadron.proto.wire.Change;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Outcome;
import io.hadron.proto.wire.Revoked;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.SchemaWireCodec;
import io.hadron.server.config.SecurityConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits changes of tokens, users and sessions, and waits until they are in force. On virtual
 * threads.
 */
public record AccessChanges(
        Api.Node node,
        Supplier<MetadataView> metadata,
        ServingWaiter watch,
        SecurityConfig config) {
    private static final Logger LOG = LoggerFactory.getLogger(AccessChanges.class);
    private static final long PATIENCE_SECONDS = 4;

    public AccessView fresh() throws RequestFailure, InterruptedException {
        return freshMetadata().access();
    }

    public MetadataView freshMetadata() throws RequestFailure, InterruptedException {
        return new FreshMetadata(node.controller()).fresh();
    }

    /** Commits a command, and returns a view that contains it. */
    public AccessView grant(Supplier<AccessCommand> command)
            throws RequestFailure, InterruptedException {
        awaitHere(commit(command));
        return metadata.get().access();
    }

    /**
     * Commits a command that takes access away, and waits until each node has closed the
     * connections concerned.
     */
    public Revoked revoke(Admissions admissions, Supplier<AccessCommand> command)
            throws RequestFailure, InterruptedException {
        return spread(admissions, commit(command));
    }

    /**
     * Waits until each node has the roles and issuers of an applied change, and warns of silent
     * nodes. A node that lags would refuse a new right, and clients do not retry that.
     */
    ChangeResponse inForce(Admissions admissions, ChangeResponse applied)
            throws InterruptedException {
        ChangeResponse.Builder answer = applied.toBuilder();
        List<Change.Builder> changes =
                answer.getChangesBuilderList().stream()
                        .filter(change ->
                                Kind.of(change.getObject().getKind()).orElseThrow().isAccess())
                        .toList();
        if (changes.isEmpty()) {
            return applied;
        }
        // An unchanged document may repeat an apply that a node has not confirmed.
        long version = Math.max(applied.getVersion(), metadata.get().version());
        for (String silent : spread(admissions, version).getSilentNodesList()) {
            changes.forEach(change ->
                    change.addWarnings(
                            "node "
                                    + silent
                                    + " has not confirmed this change, and may still use the old rights; see hadron cluster status"));
        }
        return answer.build();
    }

    private Revoked spread(Admissions admissions, long version) throws InterruptedException {
        AccessSyncRequest request = AccessSyncRequest.newBuilder().setIndex(version).build();
        // A node that counts as down may only be cut off from the controller, so it is asked too.
        List<NodeInfo> members =
                metadata.get().nodes().stream()
                        .filter(member -> !member.id().equals(node.self()))
                        .toList();
        List<Callable<AccessSyncResponse>> calls = new ArrayList<>();
        for (NodeInfo member : members) {
            calls.add(() -> node.cluster().syncAccess(member, request));
        }
        Revoked.Builder answer =
                Revoked.newBuilder()
                        .setMaxStaleMs(
                                config.mode() == SecurityMode.REQUIRED
                                        ? config.maxStale().toMillis()
                                        : 0);
        ExecutorService threads =
                Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("access-sync").factory());
        try {
            // The time limit is for other nodes: a pause of this one is no silence.
            Future<?> here = threads.submit(() -> sync(admissions, request));
            var results = threads.invokeAll(calls, PATIENCE_SECONDS, TimeUnit.SECONDS);
            for (int i = 0; i < members.size(); i++) {
                if (results.get(i).state() != Future.State.SUCCESS) {
                    answer.addSilentNodes(members.get(i).id().toString());
                }
            }
            here.get();
        } catch (ExecutionException e) {
            answer.addSilentNodes(node.self().toString());
        } finally {
            threads.shutdown();
        }
        if (answer.getSilentNodesCount() > 0) {
            LOG.warn(
                    "the nodes {} have not confirmed a change of access",
                    answer.getSilentNodesList());
        }
        return answer.build();
    }

    public AccessSyncResponse sync(Admissions admissions, AccessSyncRequest request)
            throws RequestFailure, InterruptedException {
        awaitHere(request.getIndex());
        admissions.checkAll();
        admissions.checkChannels();
        return AccessSyncResponse.getDefaultInstance();
    }

    private long commit(Supplier<AccessCommand> command)
            throws RequestFailure, InterruptedException {
        MetadataOutcome outcome = new ControllerCommands(node.sender()).send(valid(command));
        if (outcome instanceof MetadataOutcome.Rejected(var problems)) {
            Failure.Builder failure =
                    SchemaWireCodec.rejected(problems).failure().toBuilder()
                            .clearProblems()
                            .setAdvice(problems.getFirst().advice());
            if (failure.getCode() == ErrorCode.INVALID_DDL.number()) {
                failure.setCode(ErrorCode.INVALID_REQUEST.number()); // the request has no document
            }
            throw new RequestFailure(failure.build());
        }
        return ((MetadataOutcome.AccessChanged) outcome).version();
    }

    private void awaitHere(long version) throws RequestFailure, InterruptedException {
        watch.await(List.of(), version);
        if (metadata.get().version() < version) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.CONTROLLER_UNAVAILABLE,
                                    "the change has not reached this node yet")
                            .setOutcome(Outcome.UNKNOWN)
                            .build());
        }
    }

    /** Makes a value whose constructor checks the input of a client. */
    public static <T> T valid(Supplier<T> value) throws RequestFailure {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()), "Correct the value, and try again.");
        }
    }

    public static RequestFailure invalid(String message, String advice) {
        return new RequestFailure(
                Failures.builder(ErrorCode.INVALID_REQUEST, message).setAdvice(advice).build());
    }

    /** The failure for an entry that was removed again before its creation was answered. */
    public static RequestFailure gone(String what) {
        return new RequestFailure(
                Failures.builder(
                                ErrorCode.REVISION_CONFLICT,
                                what + " was created, and has been removed since")
                        .setAdvice("Create it again. hadron cluster audit shows who removed it.")
                        .build());
    }
}
