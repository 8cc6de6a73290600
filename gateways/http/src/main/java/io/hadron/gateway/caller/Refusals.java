package io.hadron.gateway.caller;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.Refusal;

/** Reports refusals as the client does, so that one table gives their statuses. */
public final class Refusals {
    private Refusals() {}

    public static HadronException of(Refusal refusal) {
        return of(refusal.code(), String.valueOf(refusal.getMessage()), refusal.advice());
    }

    public static HadronException of(ErrorCode code, String message, String advice) {
        return HadronException.of(
                Fault.of(code, HadronException.Outcome.DEFINITE, message)
                        .withAdvice(advice.isEmpty() ? code.advice() : advice));
    }

    static HadronException stopping() {
        return of(
                ErrorCode.SHUTTING_DOWN,
                "the node is stopping",
                "Send the request to another node, or try again later.");
    }
}
