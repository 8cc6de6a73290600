package io.hadron.client;

/** Does the work of one stage. Several calls run at the same time, each on a thread of its own. */
@FunctionalInterface
public interface StageHandler {
    /**
     * Handles one attempt. The result of a stage counts once, but the handler may run more often:
     * give {@link StageTask#idempotencyKey} to other systems.
     *
     * @throws Exception to fail the attempt; the stage is retried after its back-off
     */
    StageOutcome handle(StageTask task) throws Exception;
}
