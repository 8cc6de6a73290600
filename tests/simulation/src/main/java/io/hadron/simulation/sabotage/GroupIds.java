package io.hadron.simulation.sabotage;

/** The ids of the control groups in a run. */
public record GroupIds(long stream, long letters, long consumers) {
    /** For a run without the plain streams. */
    public static final GroupIds NONE = new GroupIds(-1, -1, -1);
}
