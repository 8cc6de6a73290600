package io.hadron.harness.lines;

/**
 * One call of a source, from a worker's journal.
 *
 * @param id the worker's name and a number
 */
public record Read(String id, String file) {}
