package io.hadron.operations;

import io.hadron.proto.FailureCause;
import org.jspecify.annotations.Nullable;

/** A failure with a message for the user and advice on what to do next. */
public final class OperationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final FailureKind kind;
    private final String advice;
    private FailureCause why = FailureCause.NONE;
    private String subject = "";
    private boolean hadEffect;

    public OperationFailure(FailureKind kind, String message, String advice) {
        this(kind, message, advice, null);
    }

    public OperationFailure(
            FailureKind kind, String message, String advice, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.advice = advice;
    }

    /** Creates a failure for wrong arguments. */
    public static OperationFailure usage(String message, String advice) {
        return new OperationFailure(FailureKind.USAGE, message, advice);
    }

    /** Creates a failure of an operation whose arguments are valid. */
    public static OperationFailure failed(String message, String advice) {
        return new OperationFailure(FailureKind.FAILED, message, advice);
    }

    /**
     * Returns a copy for callers that act on this failure, or word its advice themselves.
     *
     * @param object the object that the advice names; empty = none
     */
    public OperationFailure because(FailureCause cause, String object) {
        OperationFailure copy = new OperationFailure(kind, text(), advice, getCause());
        copy.why = cause;
        copy.subject = object;
        copy.hadEffect = hadEffect;
        return copy;
    }

    /**
     * Returns a copy for a request that has changed something, and must not be repeated as it is.
     */
    public OperationFailure afterEffect() {
        OperationFailure copy = because(why, subject);
        copy.hadEffect = true;
        return copy;
    }

    boolean hadEffect() {
        return hadEffect;
    }

    public FailureCause why() {
        return why;
    }

    public String subject() {
        return subject;
    }

    public FailureKind kind() {
        return kind;
    }

    /** Returns the advice on what to do next; may be empty. */
    public String advice() {
        return advice;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
