package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Interceptor;
import io.hadron.client.internal.net.ChannelHandler;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.client.internal.transaction.HeldMessage;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.SettleResponse;
import io.hadron.proto.wire.Subscribed;
import io.hadron.proto.wire.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a partition, from the answer to SUBSCRIBE until the connection or the leader
 * is lost. Messages can only be settled through the session that delivered them. Unless noted
 * otherwise, methods run on the event loop.
 *
 * <p>Settlements are sent together: when half of the credit is waiting, when the consumer holds no
 * more messages, or 1 ms after the previous request.
 */
final class DeliverySession implements ChannelHandler {
    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MAX_REQUESTS = 8;

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

    private final DeliveryChannel owner;
    private final Connection connection;
    private final int credit;
    private final SettleQueue queue = new SettleQueue();
    private final AtomicInteger inHand = new AtomicInteger();
    private final AtomicBoolean signalled = new AtomicBoolean();
    private final Runnable sendSettlements = this::sendSettlements;
    private final List<Runnable> settledActions = new ArrayList<>(0);

    private long channel;
    private volatile long partitionGroup;
    private volatile long consumerGroup;
    private @Nullable HeldBatch last;
    private volatile boolean open = true;
    private volatile long epoch;
    private volatile boolean reportsTakes;
    private volatile boolean knowsReturns;
    private final Activity activity = new Activity();
    private final TakeReports takeReports;
    private final LockedSettlements locked;
    private int requests;
    private long lastSendNanos = System.nanoTime() - GAP_NANOS;

    DeliverySession(DeliveryChannel owner, Connection connection, int credit) {
        this.owner = owner;
        this.connection = connection;
        this.credit = credit;
        this.takeReports = new TakeReports(connection, queue);
        this.locked =
                new LockedSettlements(
                        connection.loop(),
                        settling -> afterAdd(queue.add(settling), settling.count(), 0));
    }

    void channel(long id) {
        channel = id;
        takeReports.channel(id);
    }

    void subscribed(long group, Subscribed answer) {
        partitionGroup = group;
        consumerGroup = answer.getConsumerGroupId();
        reportsTakes = answer.getKnowsTakes();
        knowsReturns = answer.getKnowsReturns();
    }

    /** Returns whether the node knows the verdicts SPARE and RETURN. Any thread. */
    boolean knowsReturns() {
        return knowsReturns;
    }

    Inbox inbox() {
        return owner.inbox();
    }

    HeldMessage.HandOut originOf(Push push) {
        return new HeldMessage.HandOut(
                connection.welcome().getNodeId(),
                partitionGroup,
                consumerGroup,
                push.term(),
                push.epoch(),
                push.delivery());
    }

    Transactions transactions() {
        return owner.transactions();
    }

    /**
     * Counts a message that a transaction takes (1) or gives back (-1). It needs no room in
     * between.
     */
    void enlisted(int change) {
        owner.inbox().settled(change);
        int unused = inHand.addAndGet(-change);
    }

    /** Any thread. */
    ReceivedMessage.Source source() {
        return owner.source();
    }

    /** Returns whether the session's messages can still be settled. Any thread. */
    boolean isOpen() {
        return open;
    }

    /** Returns the highest group epoch seen. Any thread. */
    long epoch() {
        return epoch;
    }

    /**
     * Returns whether the group must first confirm that this consumer still holds the messages of a
     * push: they may have been delivered to another consumer, or returned to the group. The event
     * loop cannot wait for a confirmation, so this is always false there. Any thread.
     */
    boolean mustConfirm(Push push) {
        return reportsTakes
                && (push.again() || activity.mayHaveLost(push.delivery(), push.arrivedNanos()))
                && !connection.loop().inEventLoop();
    }

    /**
     * Notes that the application receives consecutive messages; {@link #reportTakes} sends the
     * notes. Any thread.
     */
    void take(Push push, long first, int count) {
        if (reportsTakes && open) {
            activity.seen();
            int unused = queue.take(push, first, count);
        }
    }

    /**
     * Sends the notes of {@link #take}. The application may process the messages when this method
     * returns. Any thread.
     */
    void reportTakes() {
        if (reportsTakes && open && !takeReports.send()) {
            afterAdd(queue.messages(), 1, 1);
        }
    }

    /**
     * Reports one message like {@link #take}. The future completes when the group has stored the
     * report, or fails if this consumer no longer holds the message.
     */
    CompletableFuture<Void> takeDurably(Push push, long offset) {
        Settling awaited = Settling.awaited(push, offset, 1, Verdict.TAKE_DURABLY);
        settle(awaited);
        return awaited.future();
    }

    /**
     * Notes that a message was not passed to the application, since this consumer no longer holds
     * it. Any thread.
     */
    void dropped(Push push) {
        activity.lost(push.delivery());
        int unused = inHand.decrementAndGet();
        owner.inbox().settled(1);
    }

    /** Throws on the event loop, which would deadlock by waiting for itself. Any thread. */
    void requireOffLoop() {
        owner.refuseOnClientThread("ackAndWait()");
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        Delivery header = frame.header(Delivery.parser());
        List<HeldBatch> batches;
        try {
            batches = HeldBatch.in(frame.bytes(), frame.payloadStart());
        } catch (BatchFormatException e) {
            throw new FrameException("a delivery with " + e.getMessage());
        }
        HeldBatch kept = last;
        if (header.getReuseLast()) {
            if (kept == null) {
                throw new FrameException("a delivery reuses a batch that was never sent");
            }
            batches.add(0, kept);
        }
        if (!batches.isEmpty() && !header.getAside()) {
            last = batches.get(batches.size() - 1);
        }
        if (header.getEpoch() > epoch) {
            epoch = header.getEpoch();
        }
        Push push = new Push(this, header, batches);
        inHand.addAndGet(push.messages());
        for (Interceptor interceptor : transactions().lane().options().interceptors()) {
            try {
                interceptor.received(source().stream(), push.messages());
            } catch (RuntimeException e) {
                owner.reports().report("calling an interceptor", e);
            }
        }
        owner.inbox().offer(push);
    }

    @Override
    public void ended(HadronException why) {
        if (open) {
            open = false;
            loseSettlements(why);
            owner.lost(this, why);
        }
    }

    /** Acks consecutive offsets without waiting for the result. Any thread. */
    void ack(Push push, long first, int count) {
        owner.inbox().settled(count);
        activity.seen();
        if (open) {
            afterAdd(queue.ack(push, first, count), count, inHand.addAndGet(-count));
        } else {
            owner.reports()
                    .report("acking " + source().stream() + "/" + source().partition(), stale());
        }
    }

    /** Settles messages in any way. Any thread. */
    void settle(Settling settling) {
        int left = inHand.get();
        activity.seen();
        if (settling.ends()) {
            owner.inbox().settled(settling.verdict() == Verdict.RETURN ? 0 : settling.count());
            left = inHand.addAndGet(-settling.count());
        }
        if (open) {
            afterAdd(queue.add(settling), settling.count(), left);
        } else {
            refuse(settling, stale());
        }
    }

    private void afterAdd(int waiting, int added, int left) {
        boolean first = !signalled.get() && signalled.compareAndSet(false, true);
        boolean enough = waiting >= enough() && waiting - added < enough();
        if (first || enough || left == 0) {
            connection.loop().execute(sendSettlements);
        }
        if (!open) {
            // The session has ended since the first check, so clear the queue again.
            connection.loop().execute(() -> loseSettlements(stale()));
        }
    }

    /** Returns how many waiting messages are sent without delay. */
    private int enough() {
        return Math.max(1, credit / 2);
    }

    private void sendSettlements() {
        signalled.set(false);
        int waiting = queue.messages();
        if (!open || waiting == 0 || requests >= MAX_REQUESTS) {
            return;
        }
        long sinceLast = System.nanoTime() - lastSendNanos;
        if (waiting < enough() && inHand.get() > 0 && sinceLast < GAP_NANOS) {
            signalled.set(true);
            connection
                    .loop()
                    .schedule(sendSettlements, GAP_NANOS - sinceLast, TimeUnit.NANOSECONDS);
            return;
        }
        SettleQueue.Parcel parcel = queue.drain(channel);
        if (parcel != null) {
            lastSendNanos = System.nanoTime();
            send(parcel);
        }
    }

    private void send(SettleQueue.Parcel parcel) {
        requests++;
        new SettleReply(parcel).attempt();
    }

    /** Handles the response to one SETTLE request. */
    private final class SettleReply implements ReplyHandler {
        private final SettleQueue.Parcel parcel;

        private SettleReply(SettleQueue.Parcel parcel) {
            this.parcel = parcel;
        }

        private void attempt() {
            connection.request(Method.SETTLE, parcel.request(), SETTLE_TIMEOUT, this);
        }

        @Override
        public void replied(Frame frame) throws FrameException {
            SettleResponse response = frame.header(SettleResponse.parser());
            requests--;
            for (int i = 0; i < parcel.request().getSettlementsCount(); i++) {
                int code = i < response.getCodesCount() ? response.getCodes(i) : 0;
                settled(i, code == 0 ? null : refusal(code));
            }
            next();
        }

        @Override
        public void failed(HadronException error) {
            if (error.retryable() && error.outcome() == Outcome.DEFINITE && open) {
                owner.later(error, this::again);
                return;
            }
            requests--;
            for (int i = 0; i < parcel.request().getSettlementsCount(); i++) {
                settled(i, error);
            }
            next();
        }

        private void again() {
            if (open) {
                attempt();
            } else {
                failed(stale());
            }
        }

        private void settled(int index, @Nullable HadronException error) {
            if (index < parcel.waiting().size()) {
                Settling settling = parcel.waiting().get(index);
                if (error != null && error.code() == ErrorCode.MESSAGE_LOCKED) {
                    locked.add(settling);
                    return;
                }
                locked.passed();
                if (error != null) {
                    refuse(settling, error);
                } else if (settling.waiting() != null) {
                    settling.waiting().complete(null);
                }
            } else if (error != null && index < parcel.takes()) {
                owner.reports()
                        .report("acking " + source().stream() + "/" + source().partition(), error);
            }
        }
    }

    private void next() {
        sendSettlements.run();
        if (requests == 0 && queue.messages() == 0) {
            List<Runnable> actions = List.copyOf(settledActions);
            settledActions.clear();
            actions.forEach(Runnable::run);
        }
    }

    /** Runs the action when no settlement is waiting or unanswered. */
    void whenSettled(Runnable action) {
        locked.flush();
        if (!open || (requests == 0 && queue.messages() == 0)) {
            action.run();
        } else {
            settledActions.add(action);
            inHand.set(0);
            sendSettlements();
        }
    }

    private void loseSettlements(HadronException why) {
        SettleQueue.Parcel parcel = queue.drain(channel);
        while (parcel != null) {
            HadronException error =
                    Failures.of(
                            ErrorCode.STALE_DELIVERY,
                            Outcome.DEFINITE,
                            "the messages went back to their group before they were settled: "
                                    + why.fault().message());
            if (parcel.hasAcks()) {
                owner.reports()
                        .report("acking " + source().stream() + "/" + source().partition(), error);
            }
            parcel.waiting().forEach(settling -> refuse(settling, error));
            parcel = queue.drain(channel);
        }
        List<Runnable> actions = List.copyOf(settledActions);
        settledActions.clear();
        actions.forEach(Runnable::run);
    }

    private void refuse(Settling settling, HadronException error) {
        if (settling.waiting() != null) {
            settling.waiting().completeExceptionally(error);
        } else {
            owner.reports()
                    .report(
                            "settling "
                                    + source().stream()
                                    + "/"
                                    + source().partition()
                                    + "/"
                                    + settling.first(),
                            error);
        }
    }

    private HadronException refusal(int number) {
        ErrorCode code = ErrorCode.of(number);
        ErrorCode known = code == null ? ErrorCode.INTERNAL : code;
        return Failures.of(known, Outcome.DEFINITE, "the group refused it: " + known.meaning());
    }

    private HadronException stale() {
        return Failures.of(
                ErrorCode.STALE_DELIVERY,
                Outcome.DEFINITE,
                "the connection that delivered the message is gone");
    }

    /** Returns all unsettled messages to the group and ends the session. */
    void close(Duration timeout, Runnable done) {
        if (!open) {
            done.run();
            return;
        }
        open = false;
        loseSettlements(stale());
        connection.closeChannel(channel, timeout, done);
    }

    /** Ends the session from this side, since the node does not. */
    void abandon(HadronException why) {
        if (open) {
            connection.closeChannel(channel, SETTLE_TIMEOUT, () -> {});
            ended(why);
        }
    }

    /**
     * Ends the session after a batch arrived damaged: only a new session delivers the batch again.
     */
    void damaged(BatchFormatException problem) {
        connection.loop().execute(() -> endDamaged(problem));
    }

    private void endDamaged(BatchFormatException problem) {
        abandon(
                HadronException.of(
                        io.hadron.client.Fault.of(ErrorCode.CORRUPT_BATCH, problem.detail()),
                        problem));
    }
}
