package io.hadron.plugin;

/**
 * An input that cannot be read again, such as a socket. It runs on every matching worker, and
 * delivers at most once.
 */
public interface Listener extends AutoCloseable {
    /**
     * Emits records until the thread is interrupted. {@link Emitter#emit} blocks while the cluster
     * is behind.
     */
    void run(Emitter out) throws Exception;

    /** Called after all other calls have returned. */
    @Override
    default void close() {}
}
