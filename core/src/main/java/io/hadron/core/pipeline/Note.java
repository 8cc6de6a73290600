package io.hadron.core.pipeline;

/**
 * One line of an instance's timeline.
 *
 * @param stage position of the stage; -1 = the whole instance
 * @param attempt from 1; for a rerun, the number of the new run
 * @param who the worker, or the client of an operator
 */
public record Note(
        long atMs, Kind kind, int stage, int attempt, long tookMs, String who, String text) {
    public enum Kind {
        DONE,
        FAILED,
        PARKED,
        RETRIED,
        CANCELLED,
        RERUN,
        DEAD_LETTERED
    }
}
