package io.hadron.operations.backup.format;

/**
 * A full point and its increments, as the names of the files show them.
 *
 * @param first the number of the full point
 * @param last the newest point that was completed, even if its manifest is lost
 */
public record Chain(long first, long last) {}
