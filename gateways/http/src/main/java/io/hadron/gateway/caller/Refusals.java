package io.hadron.gateway.caller;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.server.gateway.Refusal;

/** Reports refusals as the client does, so that one table gives their statuses. */
public final class Refusals {
    private Refusals() {}

    public static HadronException of(Refusal refusal) {
        return HadronException.of(
                fault(refusal.code(), String.valueOf(refusal.getMessage()), refusal.advice()),
                refusal.why(),
                null);
    }

    public static HadronException of(ErrorCode code, String message, String advice) {
        return HadronException.of(fault(code, message, advice));
    }

    private static Fault fault(ErrorCode code, String message, String advice) {
        return Fault.of(code, HadronException.Outcome.DEFINITE, message)
                .withAdvice(advice.isEmpty() ? code.advice() : advice);
    }

    static HadronException notSignedIn(Refusal refusal) {
        String advice =
                "Send a valid token in the header Authorization: Bearer TOKEN, or sign in with POST /api/v1/session.";
        return HadronException.of(
                fault(refusal.code(), String.valueOf(refusal.getMessage()), advice),
                FailureCause.NOT_SIGNED_IN,
                null);
    }

    static HadronException stopping() {
        return of(
                ErrorCode.SHUTTING_DOWN,
                "the node is stopping",
                "Send the request to another node, or try again later.");
    }
}
