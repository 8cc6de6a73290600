package io.hadron.gateway.route;

/** The source of an event stream. */
public interface EventFeed extends AutoCloseable {
    /**
     * Writes the next events, if any come within about half a second. The caller's credential and
     * connection are checked between calls.
     *
     * @return false at the end of the stream
     * @throws Exception to end the stream with {@code event: failure}
     */
    boolean pump(EventStream out) throws Exception;

    @Override
    void close();
}
