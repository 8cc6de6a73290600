package io.hadron.server.gateway;

import java.io.IOException;

/** The port has not accepted the body of a request. */
public final class BodyRefused extends IOException {
    private final int status;
    private final String advice;

    public BodyRefused(int status, String message, String advice) {
        super(message);
        this.status = status;
        this.advice = advice;
    }

    /** 400 for a malformed or stalled body, 413 for a large one, 429 for lack of memory. */
    public int status() {
        return status;
    }

    public String advice() {
        return advice;
    }
}
