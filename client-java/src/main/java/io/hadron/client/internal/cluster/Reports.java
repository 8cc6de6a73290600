package io.hadron.client.internal.cluster;

import io.hadron.client.ErrorListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes failures to the application's listener or to the log. Any thread. */
public final class Reports {
    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.client");

    private final @Nullable ErrorListener listener;

    public Reports(@Nullable ErrorListener listener) {
        this.listener = listener;
    }

    public void report(String what, Throwable error) {
        try {
            if (listener == null) {
                LOG.warn("{}: {}", what, error.toString());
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
}
