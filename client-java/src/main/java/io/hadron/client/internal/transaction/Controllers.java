package io.hadron.client.internal.transaction;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.LeaderSeeker;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxPrepareRequest;
import io.hadron.proto.wire.TxPrepareResponse;
import io.hadron.proto.wire.TxQuestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds the transaction controllers of a cluster, and keeps at most one channel to each node. Event
 * loop only.
 */
final class Controllers {
    static final StreamName STREAM = StreamName.parse(TransactionIds.STREAM);

    /**
     * Most attempts during a fail-over only look at the pushed metadata, so the pauses can be
     * short.
     */
    private static final long LONGEST_PAUSE_MS = 40;

    /** A leader that hangs must not use up the time in which its successor would answer. */
    private static final Duration QUESTION_TIMEOUT = Duration.ofSeconds(3);

    private final Lane lane;
    private final Map<String, ControllerChannel> byNode = new LinkedHashMap<>();
    private boolean watching;

    Controllers(Lane lane) {
        this.lane = lane;
    }

    /** Opens the first channel. The cluster creates its controllers if it has none. */
    CompletableFuture<Void> prepare() {
        return withChannel("", ControllerChannel::leased);
    }

    /** Gives a transaction a channel and an id, on the given node if it has a controller. */
    void bind(TransactionSender transaction, String node) {
        ControllerChannel near = byNode.get(node);
        if (near == null || !near.tryBind(transaction)) {
            withChannel(node, channel -> channel.bind(transaction))
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            transaction.refused(Calls.errorOf(failure));
                        }
                    });
        }
    }

    /** Gives a transaction an id of any channel, if one is at hand. */
    boolean bindAtOnce(TransactionSender transaction) {
        return byNode.values().stream().anyMatch(channel -> channel.tryBind(transaction));
    }

    private CompletableFuture<Void> withChannel(
            String node, Function<ControllerChannel, CompletableFuture<Void>> action) {
        Set<String> failed = new HashSet<>();
        return retrying(
                "beginning a transaction",
                () ->
                        info().thenCompose(info ->
                                attempt(choose(info, node, failed), failed, action)));
    }

    private CompletableFuture<Void> attempt(
            PartitionInfo controller,
            Set<String> failed,
            Function<ControllerChannel, CompletableFuture<Void>> action) {
        int index = controller.getIndex();
        return lane.route(STREAM, index)
                .thenCompose(route -> action.apply(channelTo(route, index)))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        failed.add(controller.getLeader());
                        lane.doubt(STREAM, index, Calls.errorOf(failure));
                    }
                });
    }

    private static PartitionInfo choose(StreamInfo info, String node, Set<String> failed) {
        // All clients use the same controller of a node, so that their commits share a batch.
        Set<String> leaders = new HashSet<>();
        List<PartitionInfo> all = new ArrayList<>();
        for (PartitionInfo each : info.getPartitionsList()) {
            if (each.getRecovering()
                    || failed.contains(each.getLeader())
                    || leaders.add(each.getLeader())) {
                all.add(each);
            }
        }
        Collections.shuffle(all);
        return Collections.min(
                all,
                Comparator.comparing((PartitionInfo each) ->
                                each.getLeader().isEmpty() || each.getRecovering())
                        .thenComparingInt(each ->
                                failed.contains(each.getLeader())
                                        ? 2
                                        : each.getLeader().equals(node) ? 0 : 1));
    }

    private ControllerChannel channelTo(Route route, int index) {
        if (!watching) {
            watching = true;
            lane.listen(STREAM, -1, this::leadersChanged);
        }
        ControllerChannel channel = byNode.get(route.node());
        if (channel == null || !channel.isOpen()) {
            channel = ControllerChannel.open(route, index);
            byNode.put(route.node(), channel);
        }
        return channel;
    }

    private CompletableFuture<StreamInfo> info() {
        return lane.stream(STREAM)
                .exceptionallyCompose(failure ->
                        Calls.errorOf(failure).code() == ErrorCode.UNKNOWN_STREAM
                                ? create()
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<StreamInfo> create() {
        return lane.call(
                        Method.TX_PREPARE,
                        TxPrepareRequest.getDefaultInstance(),
                        TxPrepareResponse.parser())
                .exceptionally(failure -> {
                    throw notCreated(Calls.errorOf(failure));
                })
                .thenCompose(created -> lane.stream(STREAM));
    }

    private static HadronException notCreated(HadronException error) {
        return error.code() != ErrorCode.UNKNOWN_METHOD
                ? error
                : HadronException.of(
                        Fault.of(
                                        ErrorCode.NOT_AVAILABLE_YET,
                                        "the node's version has no transactions")
                                .withAdvice("Upgrade all nodes, then run: hadron cluster upgrade"));
    }

    /** A node that hangs closes no connection, so its channel ends when another node leads. */
    private void leadersChanged() {
        StreamInfo info = lane.known(STREAM);
        for (ControllerChannel channel : byNode.values()) {
            PartitionInfo now = info == null ? null : info.getPartitions(channel.partition());
            if (channel.isOpen() && now != null && now.getTerm() > channel.route().term()) {
                lane.later(
                        LeaderSeeker.GRACE_MS,
                        () -> channel.abandon(LeaderSeeker.silent(channel.route())));
            }
        }
    }

    /**
     * Sends a question to the controller of a transaction, until it answers or the request timeout
     * is over.
     */
    CompletableFuture<TxInfo> ask(Method method, long id) {
        return retrying(
                "asking about transaction " + TransactionIds.text(id), () -> askOnce(method, id));
    }

    private CompletableFuture<TxInfo> askOnce(Method method, long id) {
        int partition = TransactionIds.controller(id);
        TxQuestion.Builder question = TxQuestion.newBuilder().setId(id);
        return lane.route(STREAM, partition)
                .thenCompose(to ->
                        Calls.send(
                                to.connection(),
                                method,
                                question.setGroup(to.group()).build(),
                                TxInfo.parser(),
                                QUESTION_TIMEOUT))
                .exceptionally(failure -> {
                    HadronException error = Calls.errorOf(failure);
                    lane.doubt(STREAM, partition, error);
                    boolean noController =
                            error.code() == ErrorCode.UNKNOWN_STREAM
                                    || error.code() == ErrorCode.INVALID_REQUEST;
                    throw noController
                            ? Failures.of(
                                    ErrorCode.UNKNOWN_TRANSACTION,
                                    "there is no transaction " + TransactionIds.text(id))
                            : error;
                });
    }

    private <T> CompletableFuture<T> retrying(String what, Supplier<CompletableFuture<T>> action) {
        return lane.retrying(what, lane.requestTimeout(), lane.backoff(LONGEST_PAUSE_MS), action);
    }
}
