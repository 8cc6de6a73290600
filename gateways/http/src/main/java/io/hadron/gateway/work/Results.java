package io.hadron.gateway.work;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.HadronException.Outcome;
import io.hadron.operations.Json;
import io.hadron.proto.ErrorCode;

/** The results of settlements, as JSON. */
final class Results {
    /** The results of a forwarded request must fit into one topic message. */
    private static final int MAX_TEXT = 500;

    private Results() {}

    static ObjectNode ok(String ticket) {
        return result(ticket, "OK");
    }

    static ObjectNode stale(String ticket) {
        return result(ticket, ErrorCode.STALE_DELIVERY.name());
    }

    static ObjectNode unknown(String ticket, String message) {
        return problem(
                ticket,
                "UNKNOWN",
                Outcome.UNKNOWN,
                message,
                "Go on receiving. If the verdict was lost, the work comes again.");
    }

    static ObjectNode unsuitable(String ticket, String message) {
        return problem(
                ticket,
                ErrorCode.INVALID_REQUEST.name(),
                Outcome.DEFINITE,
                message,
                "The ticket is still valid: settle it with a corrected verdict.");
    }

    /** A verdict that was sent to its leader has failed. */
    static ObjectNode failed(String ticket, HadronException error) {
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
                "The attempt has failed. " + error.advice());
    }

    /** The request to the ticket's node has failed. */
    static ObjectNode unanswered(String ticket, HadronException error) {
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

    private static ObjectNode problem(
            String ticket, String code, Outcome outcome, String message, String advice) {
        return result(ticket, code)
                .put("outcome", outcome.name())
                .put("message", message.substring(0, Math.min(message.length(), MAX_TEXT)))
                .put("advice", advice);
    }

    private static ObjectNode result(String ticket, String code) {
        return Json.object().put("ticket", ticket).put("result", code);
    }
}
