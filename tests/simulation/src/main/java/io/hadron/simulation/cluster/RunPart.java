package io.hadron.simulation.cluster;

import java.util.List;

/** Clients with their checks, on a {@link RunScene}. */
public interface RunPart {
    /** The faults have ended. */
    void heal();

    /** Returns the time of the last fault that the part itself has caused after {@link #heal}. */
    default long lastFaultMs() {
        return 0;
    }

    /** Names the work that is left. */
    List<String> unfinished();

    /** Makes the last checks when no work is left, and reports to the audit. */
    void finish();
}
