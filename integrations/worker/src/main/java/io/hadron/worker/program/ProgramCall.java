package io.hadron.worker.program;

import io.hadron.plugin.Fatal;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One run of a source, sink or job program. Its waits end when the worker interrupts the thread.
 */
final class ProgramCall implements AutoCloseable {
    /** EX_DATAERR of sysexits.h. */
    private static final int FATAL_EXIT = 65;

    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    private final Program program;
    private final CompletableFuture<Void> fed;

    ProgramCall(Program program, InputStream input) {
        this.program = program;
        this.fed = program.feed(input);
    }

    /**
     * Returns the next line that is not blank, or null after the program has ended with success.
     */
    @Nullable String next() throws Exception {
        long deadline = System.nanoTime() + UNLIMITED.toNanos();
        for (String line = program.next(deadline); line != null; line = program.next(deadline)) {
            String text = line.startsWith("\uFEFF") ? line.substring(1) : line;
            if (!text.isBlank()) {
                return text;
            }
        }
        awaitSuccess(deadline);
        return null;
    }

    private void awaitSuccess(long deadlineNanos) throws Exception {
        String failure = program.failure(deadlineNanos);
        try {
            fed.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
        if (failure != null) {
            String message = "The program failed: " + failure;
            throw program.exitedWith(FATAL_EXIT) ? new Fatal(message) : new IOException(message);
        }
    }

    /** This is not {@link Fatal}: a program that is killed leaves half a line. */
    static IOException malformed(IllegalArgumentException cause) {
        return new IOException("The program printed a wrong line: " + cause.getMessage());
    }

    @Override
    public void close() {
        program.close();
    }
}
