package io.hadron.client.internal.transaction;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TxEnded;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxLeaseRequest;
import io.hadron.proto.wire.TxOpenRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One channel to a transaction controller, with its leased ids and its transactions. Event loop
 * only.
 */
final class ControllerChannel implements ChannelHandler {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Route route;
    private final int partition;
    private final Map<Long, TransactionSender> transactions = new HashMap<>();
    private CompletableFuture<Void> leased = new CompletableFuture<>();
    private long number;
    private long nextId;
    private long endId;
    private @Nullable HadronException endedWith;

    private ControllerChannel(Route route, int partition) {
        this.route = route;
        this.partition = partition;
    }

    static ControllerChannel open(Route route, int partition) {
        ControllerChannel channel = new ControllerChannel(route, partition);
        channel.number =
                route.connection()
                        .open(
                                Method.TX_OPEN,
                                TxOpenRequest.newBuilder().setGroup(route.group()).build(),
                                TIMEOUT,
                                channel.new LeaseReply(),
                                channel);
        return channel;
    }

    private final class LeaseReply implements ReplyHandler {
        @Override
        public void replied(Frame frame) throws FrameException {
            TxLease lease = frame.header(TxLease.parser());
            nextId = lease.getFirst();
            endId = nextId + lease.getCount();
            leased.complete(null);
        }

        @Override
        public void failed(HadronException error) {
            abandon(error);
        }
    }

    /** Gives a transaction its id, if one is at hand. */
    boolean tryBind(TransactionSender transaction) {
        if (!isOpen() || nextId == endId) {
            return false;
        }
        long id = nextId++;
        transactions.put(id, transaction);
        transaction.bound(this, id);
        return true;
    }

    /** Gives a transaction its id, after the next lease if necessary. */
    CompletableFuture<Void> bind(TransactionSender transaction) {
        if (endedWith != null) {
            return CompletableFuture.failedFuture(endedWith);
        }
        if (transaction.isOver() || tryBind(transaction)) {
            return CompletableFuture.completedFuture(null);
        }
        if (leased.isDone()) {
            leased = new CompletableFuture<>();
            connection()
                    .request(
                            Method.TX_LEASE,
                            TxLeaseRequest.newBuilder().setChannel(number).build(),
                            TIMEOUT,
                            new LeaseReply());
        }
        return leased.thenCompose(done -> bind(transaction));
    }

    /** Completes when the channel has its first or next lease. */
    CompletableFuture<Void> leased() {
        return leased;
    }

    /** Drops the rest of the lease, which the controller may no longer accept. */
    void doubtLease() {
        nextId = endId;
    }

    void forget(long id) {
        transactions.remove(id);
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        TxEnded news = frame.header(TxEnded.parser());
        TransactionSender transaction = transactions.get(news.getId());
        if (transaction != null) {
            transaction.rolledBack(Failures.of(news.getCause()));
        }
    }

    @Override
    public void ended(HadronException why) {
        if (isOpen()) {
            endedWith = why;
            leased.completeExceptionally(why);
            List.copyOf(transactions.values()).forEach(transaction -> transaction.cutOff(why));
        }
    }

    void abandon(HadronException why) {
        if (isOpen()) {
            connection().closeChannel(number, TIMEOUT, () -> {});
            ended(why);
        }
    }

    boolean isOpen() {
        return endedWith == null;
    }

    Connection connection() {
        return route.connection();
    }

    Route route() {
        return route;
    }

    int partition() {
        return partition;
    }

    long number() {
        return number;
    }
}
