package io.hadron.client;

/**
 * A running worker of a stage. {@link #close} waits for its running handlers and returns its other
 * tasks. Thread-safe.
 */
public interface StageWorker extends Subscription {}
