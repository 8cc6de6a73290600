package io.hadron.server.gateway;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;

/** The node does not admit a caller, or cannot check it now. Strangers may see the texts. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;
    private final FailureCause why;
    private final String advice;

    public Refusal(ErrorCode code, String message, String advice) {
        this(code, FailureCause.NONE, message, advice);
    }

    public Refusal(ErrorCode code, FailureCause why, String message, String advice) {
        super(message, null, false, false);
        this.code = code;
        this.why = why;
        this.advice = advice;
    }

    public ErrorCode code() {
        return code;
    }

    public FailureCause why() {
        return why;
    }

    public String advice() {
        return advice;
    }
}
