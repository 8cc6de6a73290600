package io.hadron.client.internal.transaction;

import io.hadron.client.Committed;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.Interceptor;
import io.hadron.client.PendingRecord;
import io.hadron.client.StageOutcome;
import io.hadron.client.Transaction;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.publish.InterceptedEvent;
import io.hadron.client.internal.topic.TopicRules;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.TxRequest.Then;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A transaction on the application's threads. The monitor of its draft guards its state. */
final class OpenTransaction implements Transaction {

    private static final long LONGEST_LINGER_MS = 2_000;

    private final Transactions owner;
    private final Draft draft;
    private final TransactionSender sender;

    /**
     * Whether a {@link Repetition} settles the messages after a rollback, since it may need them
     * again.
     */
    private final boolean repeated;

    private int released;
    private final List<StageOutcome.Notice> notices = new ArrayList<>(0);
    private @Nullable HadronException refusal;
    private boolean committing;
    private boolean withdrawn;
    private boolean lingering;
    private long lingerNanos;

    OpenTransaction(Transactions owner, int timeoutMs, boolean repeated) {
        this.owner = owner;
        this.repeated = repeated;
        this.draft = new Draft(owner.lane().codec(), owner.spareBuffers());
        this.sender = new TransactionSender(owner, draft, timeoutMs);
        sender.result().whenComplete((done, failure) -> releaseIfFailed());
    }

    @Override
    public String id() {
        if (!sender.id().isDone()) {
            owner.lane().refuseOnClientThread("id()");
            send(Then.HOLD, true);
        }
        return TransactionIds.text(await(sender.id()));
    }

    @Override
    public PendingRecord publish(String stream, Event event) {
        List<Interceptor> interceptors = owner.lane().options().interceptors();
        if (interceptors.isEmpty()) {
            return add(stream, event);
        }
        InterceptedEvent intercepted = new InterceptedEvent(event, null);
        try {
            PendingRecord record =
                    add(
                            stream,
                            intercepted.through(interceptors, owner.targets().find(stream).name()));
            sender.result()
                    .whenComplete((done, failure) -> {
                        if (failure == null) {
                            intercepted.published(record.partition(), record.offset(), false);
                        } else {
                            intercepted.failed(Calls.errorOf(failure));
                        }
                    });
            return record;
        } catch (RuntimeException e) {
            intercepted.refused(e);
            throw doom(e);
        }
    }

    private PendingRecord add(String stream, Event event) {
        try {
            TargetStreams.Target target = owner.targets().find(stream);
            Draft.Slot slot;
            DraftBatch awaited;
            boolean filled;
            synchronized (draft) {
                requireOpen();
                boolean before = draft.hasFull();
                slot = draft.add(target, event);
                filled = !before && draft.hasFull();
                awaited = draft.awaited();
                linger();
            }
            if (filled) {
                send(Then.HOLD, false);
            }
            if (awaited != null && !owner.lane().onClientThread()) {
                await(offsetOf(awaited, Then.HOLD));
            }
            return new Published(slot);
        } catch (RuntimeException e) {
            throw doom(e);
        }
    }

    private CompletableFuture<Long> offsetOf(DraftBatch batch, Then then) {
        if (draft.isFilling(batch)) {
            send(then, true);
        }
        return batch.baseOffset();
    }

    private final class Published implements PendingRecord {
        private final Draft.Slot slot;

        private Published(Draft.Slot slot) {
            this.slot = slot;
        }

        @Override
        public String stream() {
            return slot.batch().stream();
        }

        @Override
        public int partition() {
            return slot.batch().partition();
        }

        @Override
        public long offset() {
            if (!slot.batch().baseOffset().isDone()) {
                owner.lane().refuseOnClientThread("offset()");
            }
            return await(offsetAsync());
        }

        @Override
        public CompletableFuture<Long> offsetAsync() {
            return offsetOf(slot.batch(), Then.TELL).thenApply(slot::offset);
        }
    }

    @Override
    public void ack(Delivery delivery) {
        enlist(Collections.singletonList(delivery), false);
    }

    @Override
    public void ack(DeliveryBatch batch) {
        enlist(batch, true);
    }

    @Override
    public void notice(String topic, Event event) {
        try {
            TopicRules.check(owner.lane(), topic, event);
            synchronized (draft) {
                requireOpen();
                notices.add(new StageOutcome.Notice(topic, event));
            }
        } catch (RuntimeException e) {
            throw doom(e);
        }
    }

    /** A transaction that is rolled back still takes the messages, so that its end settles them. */
    private void enlist(Iterable<Delivery> deliveries, boolean skipsSettled) {
        try {
            synchronized (draft) {
                requireNotEnded();
                for (Delivery delivery : deliveries) {
                    if (!(delivery instanceof HeldMessage message)
                            || !owner.hasSameClient(message.transactions())) {
                        throw invalid(
                                delivery + " was delivered to another client",
                                "Begin the transaction with delivery.begin().");
                    }
                    // Skipping a message of an earlier transaction would commit its results without
                    // its ack.
                    if (!draft.enlist(message) && (!skipsSettled || message.wasEnlisted())) {
                        throw invalid(
                                delivery + " is already settled, or part of another transaction",
                                "After a rollback, wait for its next delivery.");
                    }
                }
                releaseIfFailed();
                requireOpen();
                linger();
            }
        } catch (RuntimeException e) {
            if (e instanceof HadronException known
                    && known.code() == ErrorCode.TRANSACTION_TOO_LARGE) {
                returnSurplus(deliveries, known);
            }
            throw doom(e);
        }
    }

    /** The rollback settles only the messages that found room in the transaction. */
    private static void returnSurplus(Iterable<Delivery> deliveries, HadronException cause) {
        for (Delivery delivery : deliveries) {
            if (delivery instanceof HeldMessage message && message.enlist()) {
                message.shared(true);
                message.release(cause);
                message.retry();
            }
        }
    }

    private static HadronException invalid(String problem, String advice) {
        return HadronException.of(Fault.of(ErrorCode.INVALID_REQUEST, problem).withAdvice(advice));
    }

    private void requireOpen() {
        requireNotEnded();
        HadronException failure = sender.failure();
        if (failure != null) {
            throw HadronException.of(failure.fault(), failure.getCause());
        }
        if (refusal != null) {
            throw sender.rollbackFor(refusal);
        }
    }

    private void requireNotEnded() {
        if (committing || withdrawn) {
            throw Failures.of(
                    ErrorCode.TRANSACTION_ENDED,
                    (committing ? "commit()" : "rollback() or close()")
                            + " was already called for this transaction");
        }
    }

    /**
     * Rolls back after a failed statement, so that a later commit cannot make a part of the work
     * durable.
     */
    private RuntimeException doom(RuntimeException problem) {
        HadronException cause =
                problem instanceof HadronException known
                        ? known
                        : invalid("a statement failed: " + problem, "Correct the call.");
        synchronized (draft) {
            if (committing || withdrawn || refusal != null) {
                return problem;
            }
            refusal = cause;
        }
        post(() -> sender.refused(cause));
        return problem;
    }

    /**
     * Lets unsent statements leave after a moment. A short transaction is one request, and a long
     * one is visible.
     */
    void linger() {
        synchronized (draft) {
            if (!lingering) {
                lingering = true;
                lingerNanos = System.nanoTime();
                owner.linger(this);
            }
        }
    }

    /**
     * Sends the draft if it has waited long enough. Returns false if it must wait on. Event loop
     * only.
     */
    boolean flushIfDue(long nowNanos) {
        // The wait grows, so that a slow stream of records stays below the limit on statements.
        long waitMs = Math.min(LONGEST_LINGER_MS, Transactions.LINGER_MS + sender.statements());
        synchronized (draft) {
            if (committing || withdrawn || refusal != null) {
                return true;
            }
            if (nowNanos - lingerNanos < TimeUnit.MILLISECONDS.toNanos(waitMs)) {
                return false;
            }
            lingering = false;
        }
        sender.send(Then.HOLD, true);
        return true;
    }

    @Override
    public Committed commit() {
        owner.lane().refuseOnClientThread("commit()");
        startCommit();
        return awaitCommit();
    }

    /** Commits, unless the application has begun that itself. */
    Committed finish() {
        return isCommitting() ? awaitCommit() : commit();
    }

    private Committed awaitCommit() {
        try {
            await(sender.result());
        } catch (HadronException e) {
            if (e.outcome() == Outcome.UNKNOWN) {
                giveUpMessages();
            } else {
                releaseMessages();
            }
            throw e;
        }
        return committed();
    }

    @Override
    public CompletableFuture<Committed> commitAsync() {
        try {
            startCommit();
        } catch (HadronException e) {
            return CompletableFuture.failedFuture(e);
        }
        return sender.result()
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        giveUpMessages();
                    }
                })
                .thenApply(done -> committed());
    }

    private void startCommit() {
        synchronized (draft) {
            requireNotEnded();
            committing = true;
            if (refusal != null) {
                return;
            }
        }
        if (!notices.isEmpty()) {
            sender.result().thenRun(() -> owner.publishNotices(notices));
        }
        send(Then.COMMIT, true);
    }

    private Committed committed() {
        return new Committed(TransactionIds.text(sender.id().join()), draft.receipts());
    }

    @Override
    public void rollback() {
        CompletableFuture<Void> told = rollbackAsync();
        if (told.isDone() || !owner.lane().onClientThread()) {
            await(told);
        }
    }

    @Override
    public CompletableFuture<Void> rollbackAsync() {
        synchronized (draft) {
            if (isRolledBack()) {
                return CompletableFuture.completedFuture(null);
            }
            if (committing) {
                return CompletableFuture.failedFuture(
                        Failures.of(
                                ErrorCode.TRANSACTION_ENDED,
                                "a transaction cannot be rolled back after commit()"));
            }
            refusal = refusal != null ? refusal : sender.failure();
            withdrawn = true;
        }
        HadronException cause =
                Failures.of(ErrorCode.TRANSACTION_ENDED, "rollback() or close() was called");
        CompletableFuture<Void> told =
                Transactions.onLoop(owner.lane(), () -> sender.rollBack(cause))
                        .exceptionally(closed -> null);
        releaseMessages();
        return told;
    }

    @Override
    public void close() {
        if (!isCommitting()) {
            rollback();
        }
    }

    /** Returns the error that has rolled the transaction back before its first ack, or null. */
    @Nullable HadronException failureWithoutAcks() {
        synchronized (draft) {
            HadronException failure = refusal != null || withdrawn ? refusal : sender.failure();
            boolean definite =
                    failure != null && (!committing || failure.outcome() == Outcome.DEFINITE);
            return definite && messages().isEmpty() ? failure : null;
        }
    }

    /** Rolls back an open transaction that acks exactly these messages. */
    void abandonIfOnly(List<HeldMessage> acked) {
        synchronized (draft) {
            if (!committing && messages().equals(acked)) {
                CompletableFuture<Void> unused = rollbackAsync();
            }
        }
    }

    boolean isRolledBack() {
        synchronized (draft) {
            HadronException failure = sender.failure();
            return withdrawn
                    || (committing && failure != null && failure.code() == ErrorCode.ROLLED_BACK);
        }
    }

    private boolean isCommitting() {
        synchronized (draft) {
            return committing;
        }
    }

    /** The application may never close a failed transaction, and its messages hold credit. */
    private void releaseIfFailed() {
        synchronized (draft) {
            if (!committing && !withdrawn && !repeated && sender.failure() != null) {
                releaseMessages();
            }
        }
    }

    private void releaseMessages() {
        synchronized (draft) {
            HadronException failure = refusal != null || withdrawn ? refusal : sender.failure();
            for (HeldMessage message : takeUnreleased()) {
                message.release(failure);
                if (!repeated) {
                    message.retry();
                }
            }
        }
    }

    private void giveUpMessages() {
        HadronException failure = sender.failure();
        takeUnreleased().forEach(message -> message.giveUp(failure));
    }

    private List<HeldMessage> takeUnreleased() {
        synchronized (draft) {
            List<HeldMessage> all = messages();
            int from = released;
            released = all.size();
            List<HeldMessage> taken = all.subList(from, released);
            taken.forEach(message -> message.shared(all.size() > 1));
            return taken;
        }
    }

    List<HeldMessage> messages() {
        return draft.messages();
    }

    private void send(Then then, boolean everything) {
        post(() -> sender.send(then, everything));
    }

    private void post(Runnable task) {
        try {
            owner.lane().loop().execute(task);
        } catch (RejectedExecutionException e) {
            sender.closed(Transactions.closedError());
        }
    }

    /** Waits, and throws a failure with the caller's stack and the reason as its direct cause. */
    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            HadronException error = Calls.errorOf(e);
            throw HadronException.of(error.fault(), error.getCause());
        }
    }
}
