package io.hadron.plugin;

/**
 * A failure that trying again cannot mend. The worker parks the task or record, and shows the
 * message in the status.
 */
public class Fatal extends RuntimeException {
    /** The message names the cause, and says what to do. */
    public Fatal(String message) {
        super(message);
    }

    /** The message names the cause, and says what to do. */
    public Fatal(String message, Throwable cause) {
        super(message, cause);
    }
}
