package io.hadron.kafka.auth;

/** The control of one connection. Event loop only, except the first two methods. */
public interface Link {
    /** Runs the action later, on the connection's event loop. */
    void onLoop(Runnable action);

    /** Lets the connection look for answers that are due, and for requests that may begin. */
    void wake();

    /** Takes no further request, closes after the open ones, and logs the cause. */
    void closeAfterAnswers(String cause);

    /** Closes at once, and logs the cause. */
    void abort(String cause);

    /** Closes at once. */
    void end();
}
