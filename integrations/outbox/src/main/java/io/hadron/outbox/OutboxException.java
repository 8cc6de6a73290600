package io.hadron.outbox;

/** A problem that only an operator can solve. The connector ends. */
public final class OutboxException extends RuntimeException {
    private final String advice;
    private final boolean isFinal;

    OutboxException(String message, String advice) {
        this(message, advice, false);
    }

    private OutboxException(String message, String advice, boolean isFinal) {
        super(message);
        this.advice = advice;
        this.isFinal = isFinal;
    }

    /** Creates a problem that a running connector does not wait out. */
    static OutboxException ending(String message, String advice) {
        return new OutboxException(message, advice, true);
    }

    boolean isFinal() {
        return isFinal;
    }

    public String advice() {
        return advice;
    }
}
