package io.hadron.client.internal.transaction;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how the application has ended a transaction: by a failed statement, a commit or a
 * rollback. The monitor of the draft guards the state. Methods that do not take the monitor require
 * it.
 */
final class TransactionPhase {
    private final Draft draft;
    private final TransactionSender sender;
    private @Nullable HadronException refusal;
    private boolean committing;
    private boolean withdrawn;

    TransactionPhase(Draft draft, TransactionSender sender) {
        this.draft = draft;
        this.sender = sender;
    }

    /** Notes a failed statement. Returns false if the transaction had ended before. */
    boolean refuse(HadronException cause) {
        synchronized (draft) {
            if (!isOpen()) {
                return false;
            }
            refusal = cause;
            return true;
        }
    }

    /** Notes the call of commit. Returns false if a failed statement forbids sending it. */
    boolean beginCommit() {
        synchronized (draft) {
            requireNotEnded();
            committing = true;
            return refusal == null;
        }
    }

    /** Notes the call of rollback. Later failures do not count as its cause. */
    void withdraw() {
        refusal = refusal != null ? refusal : sender.failure();
        withdrawn = true;
    }

    boolean isOpen() {
        return !committing && !withdrawn && refusal == null;
    }

    /** Returns true if the transaction has failed, and neither commit nor rollback was called. */
    boolean hasFailedUnended() {
        return !committing && !withdrawn && sender.failure() != null;
    }

    /** Returns the error that has ended the transaction, or null. */
    @Nullable HadronException failure() {
        return refusal != null || withdrawn ? refusal : sender.failure();
    }

    void requireOpen() {
        requireNotEnded();
        HadronException failure = sender.failure();
        if (failure != null) {
            throw HadronException.of(failure.fault(), failure.getCause());
        }
        if (refusal != null) {
            throw sender.rollbackFor(refusal);
        }
    }

    void requireNotEnded() {
        if (committing || withdrawn) {
            throw Failures.of(
                    ErrorCode.TRANSACTION_ENDED,
                    (committing ? "commit()" : "rollback() or close()")
                            + " was already called for this transaction");
        }
    }

    boolean isCommitting() {
        synchronized (draft) {
            return committing;
        }
    }

    boolean isRolledBack() {
        synchronized (draft) {
            HadronException failure = sender.failure();
            return withdrawn
                    || (committing && failure != null && failure.code() == ErrorCode.ROLLED_BACK);
        }
    }
}
