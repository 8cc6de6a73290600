package io.hadron.cli.session;

import io.hadron.client.HadronException;
import io.hadron.client.Problem;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Problems;
import io.hadron.proto.AccessTokens;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Locale;

/**
 * Prints failures to standard error: the cause, then advice. Prints stack traces only in debug
 * mode.
 */
public final class FailureReport {
    private final Env env;

    public FailureReport(Env env) {
        this.env = env;
    }

    /** Prints the failure. Returns the exit code. */
    public int print(Throwable failure) {
        if (env.debug()) {
            failure.printStackTrace(env.err());
        }
        if (isOutOfMemory(failure)) {
            message(
                    "out of memory",
                    "give the command a larger heap, such as HADRON_HEAP=-Xmx2g, or smaller parts of the data");
            return ExitCode.OUT_OF_MEMORY;
        }
        return switch (failure) {
            case OperationFailure known -> {
                message(known.text(), known.advice());
                yield ExitCode.of(known.kind());
            }
            case HadronException remote -> {
                remote(remote);
                yield ExitCode.of(FailureKind.of(remote));
            }
            case UncheckedIOException io when io.getCause() != null -> io(io.getCause());
            case IOException io -> io(io);
            case InvalidPathException path -> {
                message(
                        String.valueOf(path.getMessage()),
                        "use a file name with characters that this system supports");
                yield ExitCode.USAGE;
            }
            case InterruptedException _ -> {
                message("interrupted", "");
                yield ExitCode.FAILED;
            }
            default -> {
                message(
                        "unexpected error in the command line: " + failure,
                        "run it again with HADRON_DEBUG=1 and report what it prints");
                yield ExitCode.FAILED;
            }
        };
    }

    private static boolean isOutOfMemory(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** Prints {@code hadron: what}, and the advice on its own line. */
    public void message(String what, String advice) {
        PrintStream err = env.err();
        err.println("hadron: " + AccessTokens.hide(what));
        if (!advice.isEmpty()) {
            err.println("  " + sentence(AccessTokens.hide(advice)));
        }
    }

    private void remote(HadronException failure) {
        List<Problem> problems = failure.fault().problems();
        if (problems.isEmpty()) {
            String unknown =
                    failure.outcome() == HadronException.Outcome.UNKNOWN
                            ? " (the request may still have taken effect)"
                            : "";
            message(
                    strip(failure.fault().message()) + unknown + " [" + failure.code() + "]",
                    failure.advice());
            return;
        }
        problems(problems);
        message("nothing was changed [" + failure.code() + "]", failure.advice());
    }

    /** Prints each problem on one line, like a compiler. */
    public void problems(List<Problem> problems) {
        problems.forEach(problem -> env.err().println(Problems.line(problem)));
    }

    private int io(IOException failure) {
        if (isBrokenPipe(failure)) {
            return ExitCode.OK;
        }
        message(
                "input or output failed: " + failure.getMessage(),
                "check the file and the free disk space");
        return ExitCode.FAILED;
    }

    /**
     * Returns whether the reading program has closed the pipe, like {@code head} in {@code hadron
     * sub orders | head}. This is not an error.
     */
    static boolean isBrokenPipe(IOException failure) {
        String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return text.contains("broken pipe") || text.contains("pipe is being closed");
    }

    private static String strip(String message) {
        return message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
    }

    private static String sentence(String advice) {
        return advice.startsWith("hadron ") // the advice is a command to type, so keep its case
                ? advice
                : Character.toUpperCase(advice.charAt(0)) + advice.substring(1);
    }
}
