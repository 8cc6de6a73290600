package io.hadron.cli.session;

import io.hadron.operations.FailureKind;

/** Exit codes of the command line. They are a public contract with scripts. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int FAILED = 1;
    public static final int USAGE = 2;
    public static final int NOT_FOUND = 3;
    public static final int CONFLICT = 4;
    public static final int UNAVAILABLE = 5;

    /** The error number ENOMEM, since the JVM's own code 3 already means {@link #NOT_FOUND}. */
    public static final int OUT_OF_MEMORY = 12;

    private ExitCode() {}

    public static int of(FailureKind kind) {
        return switch (kind) {
            case USAGE -> USAGE;
            case NOT_FOUND -> NOT_FOUND;
            case CONFLICT -> CONFLICT;
            case UNAVAILABLE -> UNAVAILABLE;
            case FAILED -> FAILED;
        };
    }
}
