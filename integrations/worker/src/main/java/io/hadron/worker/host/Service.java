package io.hadron.worker.host;

/** Work that runs on every matching worker and takes no slot, such as a sink or a listener. */
public interface Service extends AutoCloseable {
    /**
     * Works until {@link #stop}, on a thread of its own. After an exception the worker reports it,
     * closes the service, and opens a new one after a back-off.
     */
    void run() throws Exception;

    /**
     * Asks the service to take no more work, finish, and return from {@link #run}, which is
     * interrupted when the drain time is over. Any thread may call this, even before {@code run}.
     * It must not block.
     */
    void stop();

    /** Called after {@link #run} has ended. */
    @Override
    default void close() {}
}
