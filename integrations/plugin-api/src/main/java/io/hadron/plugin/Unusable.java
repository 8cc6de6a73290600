package io.hadron.plugin;

/**
 * A {@link Fatal} that no record has caused, such as a missing secret or a deleted queue. A sink
 * that throws it is shown as parked, but keeps its records and is tried again each minute.
 */
public class Unusable extends Fatal {
    /** The message names the cause, and says what to do. */
    public Unusable(String message) {
        super(message);
    }

    /** The message names the cause, and says what to do. */
    public Unusable(String message, Throwable cause) {
        super(message, cause);
    }
}
