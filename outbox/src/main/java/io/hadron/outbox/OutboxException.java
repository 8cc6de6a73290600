package io.hadron.outbox;

/** A problem that only an operator can solve. The connector ends. */
public final class OutboxException extends RuntimeException {
    private final String advice;

    OutboxException(String message, String advice) {
        super(message);
        this.advice = advice;
    }

    public String advice() {
        return advice;
    }
}
