package io.hadron.simulation.world;

/**
 * Thrown where a simulated process dies. An error, because drivers catch some exceptions and
 * continue.
 */
public final class Crash extends Error {

    /** The extent of a crash. */
    public enum Kind {
        /** Only the process dies. All file writes survive, synced or not. */
        PROCESS,
        /** The machine loses power. Unsynced writes may be lost, from a random one on. */
        POWER,
        /** A sync failed. As after a power cut, any of the unsynced writes may be lost. */
        SYNC_FAILED
    }

    private final Kind kind;

    public Crash(Kind kind, String where) {
        super(kind + " at " + where, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
