package io.hadron.operations;

import org.jspecify.annotations.Nullable;

/** A failure with a message for the user and advice on what to do next. */
public final class OperationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final FailureKind kind;
    private final String advice;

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
