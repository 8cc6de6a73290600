package io.hadron.bench.workflow;

import java.util.concurrent.CompletableFuture;

/** Starts the workflows of one engine. */
public interface Starter {
    /**
     * Starts a workflow without waiting for it.
     *
     * @param input differs from all earlier inputs
     * @return the result of the last step, once the engine has stored it
     */
    CompletableFuture<String> start(String input);

    /** Returns how many finished workflows the engine has on record. */
    long finished();
}
