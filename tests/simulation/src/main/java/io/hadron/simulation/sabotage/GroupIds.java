package io.hadron.simulation.sabotage;

/** The ids of the control groups in a run. */
public record GroupIds(long stream, long letters, long consumers) {}
