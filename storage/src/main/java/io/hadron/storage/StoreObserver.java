package io.hadron.storage;

/**
 * Receives measurements of a store. Called on the store's threads: must be quick and must not
 * throw. All times are in nanoseconds.
 */
public interface StoreObserver {
    /** Ignores all calls. */
    StoreObserver NONE = new StoreObserver() {};

    /** A group commit was written. The time includes the sync, if there was one. */
    default void committed(int writes, long bytes, long nanos) {}

    /**
     * The journal was synced. In mode {@link SyncMode#ALWAYS}, the time covers the whole group
     * commit.
     */
    default void synced(long nanos) {}

    /** Runs the completions of one commit, at once and on this thread. */
    default void completing(Runnable completions) {
        completions.run();
    }

    /** The free disk space crossed a limit of {@link StorageSpace}. */
    default void spaceChanged(SpaceState now, long freeBytes) {}

    /** The engine started (true) or stopped (false) slowing down or blocking writes. */
    default void stalled(boolean now) {}
}
