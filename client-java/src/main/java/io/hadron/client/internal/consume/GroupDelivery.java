package io.hadron.client.internal.consume;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.Transaction;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.transaction.HeldMessage;
import io.hadron.client.internal.transaction.Transactions;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.wire.Verdict;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/** A message delivered to this consumer by its group. */
final class GroupDelivery extends ReceivedMessage implements Delivery, HeldMessage {
    private static final Duration LONGEST = Duration.ofDays(49);

    private static final AtomicIntegerFieldUpdater<GroupDelivery> SETTLED =
            AtomicIntegerFieldUpdater.newUpdater(GroupDelivery.class, "settled");

    private final Push push;
    private final int attempt;
    private volatile int settled;

    /**
     * Whether a transaction has reserved the message before, so that the group may still hold a
     * lock.
     */
    private volatile boolean enlisted;

    /** Whether a handler is running, whose outcome settles the message after a rollback. */
    private volatile boolean handled;

    /** The group's answer to {@link #askPermission}, once asked. */
    private @Nullable CompletableFuture<Void> permission;

    private long askedNanos;

    /** The error of the last transaction that had this ack, if it failed. */
    private volatile @Nullable HadronException failure;

    /** Whether the last transaction that had this ack had other acks, too. */
    private volatile boolean shared;

    GroupDelivery(Push push, int leaderEpoch, RecordView record, int attempt) {
        super(push.session().source(), leaderEpoch, push.originAt(record.offset()), record);
        this.push = push;
        this.attempt = attempt;
    }

    Push push() {
        return push;
    }

    /**
     * Asks the group, once, whether this consumer still holds the message; null = no need to ask.
     */
    @Nullable CompletableFuture<Void> askPermission() {
        if (permission == null && push.session().mustConfirm(push)) {
            askedNanos = System.nanoTime();
            permission = push.session().takeDurably(push, offset());
        }
        return permission;
    }

    /** Returns the group's answer to {@link #askPermission}; null = the group was not asked. */
    @Nullable CompletableFuture<Void> permission() {
        return permission;
    }

    /** Returns the time of the question to the group, as {@link System#nanoTime}. */
    long askedNanos() {
        return askedNanos;
    }

    /** Returns true for the first caller, which may settle the message. */
    boolean claim() {
        push.endTurn();
        return settled == 0 && SETTLED.compareAndSet(this, 0, 1);
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public String handOut() {
        return push.term() + "/" + push.epoch() + "/" + push.delivery();
    }

    @Override
    public void ack() {
        if (!claim()) {
            return;
        }
        HadronException failed = failure;
        if (failed != null) {
            sendNack(0, Turn.reason(failed));
            transactions()
                    .lane()
                    .notices()
                    .tell(
                            this
                                    + " is not acked, because its transaction failed: "
                                    + failed.getMessage());
        } else if (enlisted) {
            push.session().settle(Settling.of(push, offset(), Verdict.ACK, 0, ""));
        } else {
            push.session().ack(push, offset(), 1);
        }
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        HadronException failed = failure;
        if (failed != null) {
            nack();
            return CompletableFuture.failedFuture(failed);
        }
        if (!claim()) {
            return CompletableFuture.completedFuture(null);
        }
        Settling awaited = Settling.awaited(push, offset(), 1, Verdict.ACK);
        push.session().settle(awaited);
        return awaited.future();
    }

    @Override
    public void ackAndWait() {
        push.session().requireOffLoop();
        Calls.await(ackAsync());
    }

    @Override
    public void nack() {
        nack(Duration.ZERO);
    }

    @Override
    public void nack(Duration delay) {
        int delayMs = millis(delay);
        if (claim()) {
            sendNack(delayMs, "");
        }
    }

    @Override
    public void later(Duration delay) {
        int delayMs = millis(delay);
        if (!push.session().knowsLater()) {
            nack(delay);
        } else if (claim()) {
            push.session().settle(Settling.of(push, offset(), Verdict.LATER, delayMs, ""));
        }
    }

    /** Fails the attempt. If it is the last one, the dead letter has the reason. */
    void fail(String reason) {
        if (claim()) {
            sendNack(0, reason);
        }
    }

    /** After a rollback the group has often taken the message back. That is no error to report. */
    private void sendNack(int delayMs, String reason) {
        if (!handled) {
            push.session().inbox().suspects().failed(this);
        }
        boolean spared =
                push.session().knowsReturns()
                        && (lackedRoom() || (shared && attempt <= Suspects.LAST_SHARED_ATTEMPT));
        push.session()
                .settle(
                        new Settling(
                                push,
                                offset(),
                                1,
                                spared ? Verdict.SPARE : Verdict.NACK,
                                delayMs,
                                reason,
                                enlisted ? new CompletableFuture<>() : null));
    }

    @Override
    public void reject(String reason) {
        if (claim()) {
            push.session().settle(Settling.of(push, offset(), Verdict.REJECT, 0, reason));
        }
    }

    @Override
    public void extend(Duration more) {
        int moreMs = millis(more);
        if (settled == 0) {
            push.session().settle(Settling.of(push, offset(), Verdict.EXTEND, moreMs, ""));
        }
    }

    /**
     * Returns the duration in milliseconds, rounded up so that a short delay does not become zero.
     * The result is an unsigned int, like on the wire, which is enough for 49 days.
     */
    static int millis(Duration duration) {
        if (duration.isNegative() || duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "the duration must be 0 to 49 days, it is " + duration);
        }
        return (int) (duration.getSeconds() * 1_000 + (duration.getNano() + 999_999) / 1_000_000);
    }

    // ------------------------------------------------------------------ transactions

    /**
     * Returns whether a transaction has touched the message, so that it needs an ack of its own.
     */
    boolean needsOwnAck() {
        return enlisted || failure != null;
    }

    /** Returns whether the message's transaction was refused because too many were open. */
    boolean lackedRoom() {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof HadronException known
                    && known.code() == ErrorCode.TOO_MANY_TRANSACTIONS) {
                return true;
            }
        }
        return false;
    }

    boolean isSettled() {
        return settled != 0;
    }

    /** Lets the handler begin again with this message. */
    void forgetFailure() {
        failure = null;
    }

    @Override
    public void missed(HadronException cause) {
        if (settled == 0) {
            failure = cause;
        }
    }

    @Override
    public void shared(boolean withOthers) {
        shared = withOthers;
    }

    @Override
    public Transaction begin() {
        try {
            return transactions().beginWith(transaction -> transaction.ack(this));
        } catch (HadronException e) {
            missed(e);
            throw e;
        }
    }

    @Override
    public HeldMessage.HandOut origin() {
        return push.session().originOf(push);
    }

    @Override
    public Transactions transactions() {
        return push.session().transactions();
    }

    @Override
    public boolean enlist() {
        if (!claim()) {
            return false;
        }
        enlisted = true;
        failure = null;
        push.session().enlisted(1);
        return true;
    }

    @Override
    public boolean wasEnlisted() {
        return enlisted;
    }

    @Override
    public void release(@Nullable HadronException failure) {
        this.failure = failure;
        push.session().enlisted(-1);
        settled = 0;
    }

    @Override
    public void retry() {
        if (!handled) {
            nack();
        }
    }

    @Override
    public void giveUp(@Nullable HadronException failure) {
        this.failure = failure;
        push.session().enlisted(-1);
        sendNack(0, failure == null ? "" : Turn.reason(failure));
    }

    void handlerBegins() {
        handled = true;
    }

    /** A rollback on another thread may have come just after the handler's outcome. */
    void handlerEnded() {
        handled = false;
        if (enlisted) {
            nack();
        }
    }
}
