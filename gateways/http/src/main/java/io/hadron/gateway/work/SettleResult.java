package io.hadron.gateway.work;

import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.client.internal.pipeline.TaskPuller;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import io.hadron.proto.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The result of one verdict.
 *
 * @param result OK = it is stored; STALE_DELIVERY = the ticket is no longer valid; UNAVAILABLE =
 *     settle it again; UNKNOWN = it may be stored; otherwise the code of a refusal
 * @param alreadyApplied true if an earlier request has stored this verdict
 * @param noticesDropped true if the task is done, but its notices were not sent
 * @param deadline the new deadline of an extended task, in ISO 8601
 * @param cancelling whether the instance of an extended task is being cancelled
 * @param outcome after a failure: DEFINITE = the verdict is not stored; UNKNOWN = it may be
 * @param message the cause of a failure, for people
 * @param advice what to do after a failure
 */
record SettleResult(
        String ticket,
        String result,
        @Absent boolean alreadyApplied,
        @Absent boolean noticesDropped,
        @Absent @Nullable String deadline,
        @Absent @Nullable Boolean cancelling,
        @Absent @Nullable @OneOf({"DEFINITE", "UNKNOWN"}) String outcome,
        @Absent @Nullable String message,
        @Absent @Nullable String advice) {
    /** The results of a forwarded request must fit into one topic message. */
    private static final int MAX_TEXT = 500;

    static SettleResult ok(String ticket) {
        return plain(ticket, "OK");
    }

    static SettleResult settled(String ticket, TaskPuller.Settled task) {
        return new SettleResult(
                ticket,
                "OK",
                task.alreadyApplied(),
                task.noticesDropped(),
                null,
                null,
                null,
                null,
                null);
    }

    static SettleResult extended(String ticket, TaskPuller.Extended task) {
        return new SettleResult(
                ticket,
                "OK",
                false,
                false,
                task.deadline().toString(),
                task.cancelling(),
                null,
                null,
                null);
    }

    /**
     * A ticket that names its task is still good. The result is UNAVAILABLE even if the verdict may
     * be stored, because that makes a worker repeat it, and a repetition is safe.
     */
    static SettleResult again(String ticket, Outcome outcome, String message) {
        return problem(
                ticket,
                ErrorCode.UNAVAILABLE.name(),
                outcome,
                message,
                "Settle the ticket again, on any node. A verdict counts once.");
    }

    /** A verdict on a ticket that names its task has failed. */
    static SettleResult ofTask(String ticket, HadronException error) {
        String message = error.fault().message();
        if (error.code() == ErrorCode.STALE_DELIVERY
                || error.code() == ErrorCode.UNKNOWN_PIPELINE
                || error.code() == ErrorCode.UNKNOWN_STAGE) {
            return stale(ticket);
        }
        if (error instanceof HadronException.Unauthorized) {
            return problem(ticket, error.code().name(), Outcome.DEFINITE, message, error.advice());
        }
        boolean passes = error.retryable() || error.code() == ErrorCode.CANCELLED;
        return passes ? again(ticket, error.outcome(), message) : failed(ticket, error);
    }

    static SettleResult stale(String ticket) {
        return plain(ticket, ErrorCode.STALE_DELIVERY.name());
    }

    static SettleResult unknown(String ticket, String message) {
        return problem(
                ticket,
                "UNKNOWN",
                Outcome.UNKNOWN,
                message,
                "Go on receiving. If the verdict was lost, the work comes again.");
    }

    static SettleResult unsuitable(String ticket, String message) {
        return problem(
                ticket,
                ErrorCode.INVALID_REQUEST.name(),
                Outcome.DEFINITE,
                message,
                "The ticket is still valid: settle it with a corrected verdict.");
    }

    /** A verdict that was sent to its leader has failed. */
    static SettleResult failed(String ticket, HadronException error) {
        if (error.outcome() == Outcome.UNKNOWN) {
            return unknown(ticket, error.fault().message());
        }
        if (error.retryable()
                || error.code() == ErrorCode.STALE_DELIVERY
                || error.code() == ErrorCode.UNKNOWN_CHANNEL
                || error.code() == ErrorCode.CANCELLED) {
            return stale(ticket);
        }
        return problem(
                ticket,
                error.code().name(),
                Outcome.DEFINITE,
                error.fault().message(),
                "The attempt has ended without a result. " + error.advice());
    }

    /** The request to the ticket's node has failed. */
    static SettleResult unanswered(String ticket, HadronException error) {
        if (error.code() == ErrorCode.NO_RESPONDER) {
            // The node is down, or has issued no ticket since its start.
            return stale(ticket);
        }
        String message = "the ticket's node has not answered: " + error.fault().message();
        return error.outcome() == Outcome.UNKNOWN
                ? unknown(ticket, message)
                : problem(
                        ticket,
                        ErrorCode.UNAVAILABLE.name(),
                        Outcome.DEFINITE,
                        message,
                        "Settle the ticket again.");
    }

    private static SettleResult problem(
            String ticket, String code, Outcome outcome, String message, String advice) {
        String brief = message.substring(0, Math.min(message.length(), MAX_TEXT));
        return new SettleResult(
                ticket, code, false, false, null, null, outcome.name(), brief, advice);
    }

    private static SettleResult plain(String ticket, String code) {
        return new SettleResult(ticket, code, false, false, null, null, null, null, null);
    }
}
