package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.SettleResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends the settlements of one {@link DeliverySession} and handles the answers. Unless noted
 * otherwise, methods run on the event loop.
 *
 * <p>Settlements are sent together: when half of the credit is waiting, when the consumer holds no
 * more messages, or 1 ms after the previous request.
 */
final class SettleSender {
    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MAX_REQUESTS = 8;
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

    /**
     * How long answers are awaited after the session has ended. A leader that is cut off from the
     * cluster keeps its connections, but never answers.
     */
    private static final long LATE_ANSWER_MS = 2_000;

    private final DeliveryChannel owner;
    private final Connection connection;
    private final SettleQueue queue;
    private final int credit;
    private final LockedSettlements locked;
    private final AtomicInteger inHand = new AtomicInteger();
    private final AtomicBoolean signalled = new AtomicBoolean();
    private final Runnable sendSettlements = this::sendSettlements;
    private final List<Runnable> settledActions = new ArrayList<>(0);
    private final List<SettleReply> requests = new ArrayList<>(0);
    private volatile boolean open = true;

    /** True if the node may have answered acks that are not durable yet. */
    private boolean unconfirmed;

    private boolean answersUnawaited;

    private long lastSendNanos = System.nanoTime() - GAP_NANOS;
    private long channel;

    SettleSender(DeliveryChannel owner, Connection connection, SettleQueue queue, int credit) {
        this.owner = owner;
        this.connection = connection;
        this.queue = queue;
        this.credit = credit;
        this.locked =
                new LockedSettlements(
                        connection.loop(),
                        settling -> afterAdd(queue.add(settling), settling.count(), 0));
    }

    void answersUnawaited(boolean atOnce) {
        answersUnawaited = atOnce;
    }

    void channel(long id) {
        channel = id;
    }

    /** Any thread. */
    boolean isOpen() {
        return open;
    }

    /** Changes the number of messages that the consumer has yet to settle. Any thread. */
    void addInHand(int change) {
        inHand.addAndGet(change);
    }

    /** Acks consecutive offsets without waiting for the result. Any thread. */
    void ack(Push push, long first, int count) {
        if (open) {
            afterAdd(queue.ack(push, first, count), count, inHand.addAndGet(-count));
        } else {
            owner.reports().report("acking " + partition(), stale());
        }
    }

    /** Settles messages in any way. Any thread. */
    void settle(Settling settling) {
        int left = settling.ends() ? inHand.addAndGet(-settling.count()) : inHand.get();
        if (open) {
            afterAdd(queue.add(settling), settling.count(), left);
        } else {
            refuse(settling, stale());
        }
    }

    /** Sends the reports that {@link TakeReports} has left in the queue. Any thread. */
    void sendSoon() {
        afterAdd(queue.messages(), 1, 1);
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
        if (!open || waiting == 0 || requests.size() >= MAX_REQUESTS) {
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
        // The late answers of an older node must not use up the requests, since those also return
        // credit.
        boolean hasRoom = answersUnawaited || requests.size() < MAX_REQUESTS / 2;
        SettleQueue.Parcel parcel = queue.drain(channel, hasRoom && settledActions.isEmpty());
        if (parcel != null) {
            lastSendNanos = System.nanoTime();
            unconfirmed =
                    parcel.request().getUnawaited()
                            ? unconfirmed || parcel.hasAcks()
                            : unconfirmed && parcel.takes() == 0;
            send(parcel);
        }
    }

    private void send(SettleQueue.Parcel parcel) {
        SettleReply request = new SettleReply(parcel);
        requests.add(request);
        request.attempt();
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
            if (!requests.remove(this)) {
                return;
            }
            for (int i = 0; i < parcel.takes(); i++) {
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
            if (!requests.remove(this)) {
                return;
            }
            if (parcel.messages() == 0) {
                owner.reports().report("acking " + partition(), error);
            }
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
                owner.reports().report("acking " + partition(), error);
            }
        }
    }

    private void next() {
        sendSettlements.run();
        if (requests.isEmpty() && queue.messages() == 0) {
            List<Runnable> actions = List.copyOf(settledActions);
            settledActions.clear();
            actions.forEach(Runnable::run);
        }
    }

    /** Runs the action when all settlements are durable, or have failed. */
    void whenSettled(Runnable action) {
        locked.flush();
        if (open && unconfirmed) {
            confirm();
        }
        if (!open || (requests.isEmpty() && queue.messages() == 0)) {
            action.run();
        } else {
            settledActions.add(action);
            inHand.set(0);
            sendSettlements();
        }
    }

    /** Sends an empty request, whose answer follows the commit of all earlier ones. */
    private void confirm() {
        unconfirmed = false;
        send(
                new SettleQueue.Parcel(
                        SettleRequest.newBuilder().setChannel(channel).build(), List.of(), 0, 0));
    }

    /** Fails the waiting settlements, and all later ones. */
    void close(HadronException why) {
        open = false;
        loseSettlements(why);
        if (!requests.isEmpty()) {
            connection.loop().schedule(this::giveUpAnswers, LATE_ANSWER_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void giveUpAnswers() {
        for (SettleReply request : List.copyOf(requests)) {
            request.failed(
                    Failures.of(
                            ErrorCode.UNAVAILABLE,
                            Outcome.UNKNOWN,
                            "the former leader of "
                                    + partition()
                                    + " has not answered, so the messages may be delivered again"));
        }
    }

    private void loseSettlements(HadronException why) {
        SettleQueue.Parcel parcel = queue.drain(channel, false);
        while (parcel != null) {
            HadronException error =
                    Failures.of(
                            ErrorCode.STALE_DELIVERY,
                            Outcome.DEFINITE,
                            "the messages went back to their group before they were settled: "
                                    + why.fault().message());
            if (parcel.hasAcks()) {
                owner.reports().report("acking " + partition(), error);
            }
            parcel.waiting().forEach(settling -> refuse(settling, error));
            parcel = queue.drain(channel, false);
        }
        List<Runnable> actions = List.copyOf(settledActions);
        settledActions.clear();
        actions.forEach(Runnable::run);
    }

    private void refuse(Settling settling, HadronException error) {
        if (settling.waiting() != null) {
            settling.waiting().completeExceptionally(error);
        } else {
            owner.reports().report("settling " + partition() + "/" + settling.first(), error);
        }
    }

    private HadronException refusal(int number) {
        ErrorCode code = ErrorCode.of(number);
        ErrorCode known = code == null ? ErrorCode.INTERNAL : code;
        return Failures.of(known, Outcome.DEFINITE, "the group refused it: " + known.meaning());
    }

    static HadronException stale() {
        return Failures.of(
                ErrorCode.STALE_DELIVERY,
                Outcome.DEFINITE,
                "the connection that delivered the message is gone");
    }

    private String partition() {
        return owner.source().stream() + "/" + owner.source().partition();
    }
}
