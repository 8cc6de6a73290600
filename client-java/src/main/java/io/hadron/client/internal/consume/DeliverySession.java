package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.Interceptor;
import io.hadron.client.Message;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.pull.PullBuffer;
import io.hadron.client.internal.transaction.HeldMessage;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Subscribed;
import io.hadron.proto.wire.Verdict;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a partition, from the answer to SUBSCRIBE until the connection or the leader
 * is lost. Messages can only be settled through the session that delivered them. Unless noted
 * otherwise, methods run on the event loop.
 */
final class DeliverySession implements PartitionChannel.LeaderSession {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(60);

    private final DeliveryChannel owner;
    private final Connection connection;
    private final SettleQueue queue = new SettleQueue();

    private long channel;
    private volatile long partitionGroup;
    private volatile long consumerGroup;
    private @Nullable HeldBatch last;
    private @Nullable PulledMessages pulled;
    private volatile long epoch;
    private volatile boolean reportsTakes;
    private volatile boolean knowsReturns;
    private volatile boolean knowsLater;
    private volatile OptionalLong ackTimeoutMs = OptionalLong.empty();
    private final int share;
    private final Activity activity = new Activity(System::nanoTime);
    private final TakeReports takeReports;
    private final SettleSender settlements;

    DeliverySession(DeliveryChannel owner, Connection connection, int credit) {
        this.owner = owner;
        this.share = credit;
        this.connection = connection;
        this.takeReports = new TakeReports(connection, queue);
        this.settlements = new SettleSender(owner, connection, queue, credit);
    }

    @Override
    public void channel(long id) {
        channel = id;
        takeReports.channel(id);
        settlements.channel(id);
    }

    void subscribed(long group, Subscribed answer) {
        partitionGroup = group;
        consumerGroup = answer.getConsumerGroupId();
        reportsTakes = answer.getKnowsTakes();
        knowsReturns = answer.getKnowsReturns();
        knowsLater = answer.getKnowsLater();
        settlements.answersUnawaited(answer.getAnswersUnawaited());
        if (answer.hasAckTimeoutMs()) {
            ackTimeoutMs = OptionalLong.of(answer.getAckTimeoutMs());
        }
    }

    /** Returns 0 if the group has no ack timeout, and nothing for an older node. Any thread. */
    OptionalLong ackTimeoutMs() {
        return ackTimeoutMs;
    }

    /** Returns how many unsettled messages the partition may deliver. Any thread. */
    int share() {
        return share;
    }

    /** Sends all messages to a puller instead of the inbox. */
    void pullInto(PullBuffer<Message> buffer, boolean nodePulls) {
        pulled = new PulledMessages(this, buffer, nodePulls);
        buffer.opened(pulled);
    }

    void credit(int messages) {
        connection.credit(channel, messages);
    }

    /** Returns whether the node knows the verdicts SPARE and RETURN. Any thread. */
    boolean knowsReturns() {
        return knowsReturns;
    }

    boolean knowsLater() {
        return knowsLater;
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
        settlements.addInHand(-change);
    }

    /** Any thread. */
    ReceivedMessage.Source source() {
        return owner.source();
    }

    /** Returns whether the session's messages can still be settled. Any thread. */
    boolean isOpen() {
        return settlements.isOpen();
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
        if (reportsTakes && isOpen()) {
            activity.seen();
            int unused = queue.take(push, first, count);
        }
    }

    /**
     * Sends the notes of {@link #take}. The application may process the messages when this method
     * returns. Any thread.
     */
    static void reportTakes(Collection<DeliverySession> sessions) {
        List<TakeReports> due = new ArrayList<>();
        for (DeliverySession session : sessions) {
            if (!session.reportsTakes || !session.isOpen()) {
                continue;
            }
            if (session.takeReports.isDue()) {
                due.add(session.takeReports);
            } else {
                session.settlements.sendSoon();
            }
        }
        TakeReports.send(due);
    }

    EventLoop loop() {
        return connection.loop();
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
        push.endTurn();
        activity.lost(push.delivery());
        settlements.addInHand(-1);
        owner.inbox().settled(1);
    }

    /** Throws on the event loop, which would deadlock by waiting for itself. Any thread. */
    void requireOffLoop() {
        owner.refuseOnClientThread("ackAndWait()");
    }

    @Override
    public boolean admits(int frameBytes) {
        return pulled == null || pulled.admits(frameBytes);
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        Delivery header = frame.header(Delivery.parser());
        owner.noteWait(header.getWait());
        if (!header.getWait().isEmpty()) {
            if (pulled != null) {
                pulled.noticed();
            }
            return;
        }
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
        if (pulled != null) {
            pulled.pushed(header, batches);
            return;
        }
        Push push = new Push(this, header, batches);
        received(push.messages());
        owner.inbox().offer(push);
    }

    void received(int messages) {
        settlements.addInHand(messages);
        for (Interceptor interceptor : transactions().lane().options().interceptors()) {
            try {
                interceptor.received(source().stream(), messages);
            } catch (RuntimeException e) {
                owner.reports().report("calling an interceptor", e);
            }
        }
    }

    @Override
    public void ended(HadronException why) {
        if (isOpen()) {
            settlements.close(why);
            owner.lost(this, why);
        }
    }

    /** Acks consecutive offsets without waiting for the result. Any thread. */
    void ack(Push push, long first, int count) {
        owner.inbox().settled(count);
        activity.seen();
        settlements.ack(push, first, count);
    }

    /** Settles messages in any way. Any thread. */
    void settle(Settling settling) {
        activity.seen();
        if (settling.ends()) {
            owner.inbox().settled(settling.verdict() == Verdict.RETURN ? 0 : settling.count());
        }
        settlements.settle(settling);
    }

    /** Runs the action when no settlement is waiting or unanswered. */
    void whenSettled(Runnable action) {
        settlements.whenSettled(action);
    }

    /** Returns all unsettled messages to the group and ends the session. */
    void close(Duration timeout, Runnable done) {
        if (!isOpen()) {
            done.run();
            return;
        }
        settlements.close(SettleSender.stale());
        connection.closeChannel(channel, timeout, done);
    }

    @Override
    public void close() {
        close(PartitionChannel.TIMEOUT, () -> {});
    }

    /** Ends the session from this side, since the node does not. */
    @Override
    public void abandon(HadronException why) {
        if (isOpen()) {
            connection.closeChannel(channel, CLOSE_TIMEOUT, () -> {});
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
