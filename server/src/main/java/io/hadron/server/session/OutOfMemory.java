package io.hadron.server.session;

import io.hadron.server.logging.StandardError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process when it runs out of direct memory or threads. If the heap is full, the JVM ends
 * the process with the same exit code ({@code -XX:+ExitOnOutOfMemoryError}).
 */
public final class OutOfMemory {
    private static final Logger LOG = LoggerFactory.getLogger(OutOfMemory.class);

    /** The exit code of the JVM when the heap is full. */
    public static final int EXIT_CODE = 3;

    private static volatile boolean watched;

    private OutOfMemory() {}

    /** From now on, an OutOfMemoryError on any thread ends this process. */
    public static void endsProcess() {
        watched = true;
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            check(failure);
            LOG.error("thread {} ended with an unexpected exception", thread.getName(), failure);
        });
    }

    /** Call wherever all exceptions are caught: ends the process if it has run out of memory. */
    public static void check(@Nullable Throwable failure) {
        if (watched && isCauseOf(failure)) {
            LOG.error(
                    "out of memory: halting, so that other nodes lead instead; see Memory in the operations guide",
                    failure);
            StandardError.halt(EXIT_CODE);
        }
    }

    private static boolean isCauseOf(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }
}
