package io.hadron.client.internal.cluster;

import io.hadron.client.ErrorListener;
import io.hadron.client.HadronException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes failures to the application's listener or to the log. Any thread. */
public final class Reports {
    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.client");

    /** The kinds of errors that are remembered. All are forgotten when there are more. */
    private static final int MOST_KINDS = 256;

    /** Bounds the walk over causes, which may form a ring. */
    private static final int MOST_CAUSES = 16;

    /** A log is often searched only around the time of a failure. */
    private static final long TRACE_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Map<List<Object>, Long> tracedNanos = new ConcurrentHashMap<>();
    private final @Nullable ErrorListener listener;

    public Reports(@Nullable ErrorListener listener) {
        this.listener = listener;
    }

    public void report(String what, Throwable error) {
        try {
            if (listener == null) {
                log(what, error);
            } else {
                listener.failed(what, error);
            }
        } catch (Throwable e) { // a failing listener must not stop the caller
            // Log the class only: creating the error's text may be what fails.
            LOG.error(
                    "{}: {}. The error listener failed as well.",
                    what,
                    error.getClass().getName(),
                    e);
        }
    }

    /** Logs one line, and the stack trace for the first error of each kind. */
    private void log(String what, Throwable error) {
        // The client's own reports have no frame of the application.
        boolean own =
                error instanceof HadronException
                        && Arrays.stream(error.getStackTrace()).allMatch(Reports::isLibrary);
        if (!own && needsTrace(error)) {
            LOG.warn("{}: {}", what, error.toString(), error);
        } else {
            LOG.warn("{}: {}", what, error.toString());
        }
    }

    private static boolean isLibrary(StackTraceElement frame) {
        String name = frame.getClassName();
        return name.startsWith("io.hadron.")
                || name.startsWith("io.netty.")
                || name.startsWith("java.")
                || name.startsWith("jdk.");
    }

    /**
     * A kind is the class and the place of an error and of its causes. Messages often name the
     * record.
     */
    private boolean needsTrace(Throwable error) {
        List<Object> kind = new ArrayList<>();
        Throwable cause = error;
        for (int i = 0; cause != null && i < MOST_CAUSES; i++, cause = cause.getCause()) {
            kind.add(cause.getClass().getName());
            Arrays.stream(cause.getStackTrace())
                    .filter(frame -> !isLibrary(frame))
                    .findFirst()
                    .ifPresent(kind::add);
        }
        long now = System.nanoTime();
        Long last = tracedNanos.get(kind);
        if (last != null && now - last < TRACE_AGAIN_NANOS) {
            return false;
        }
        if (tracedNanos.size() >= MOST_KINDS) {
            tracedNanos.clear();
        }
        tracedNanos.put(kind, now);
        return true;
    }
}
