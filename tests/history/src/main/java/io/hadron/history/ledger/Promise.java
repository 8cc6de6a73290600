package io.hadron.history.ledger;

/**
 * The promises of a workflow to the services that it calls. Results name them with a prefix, as in
 * "ledger W3", because the rules of pipelines and of healing use the same letters.
 */
public enum Promise {
    /** Different work never shares an idempotency key. */
    W1,
    /** The same work keeps its key over retries, restarts, redrives, restores and promotions. */
    W2,
    /** A charged order is shipped or refunded, not both; or it is open or parked. */
    W3,
    /** A restart or fail-over of the broker changes no outcome. */
    W4,
    /** An awaited event that was acknowledged after its trigger reaches its instance, once. */
    W5,
    /** What was decided before a backup's point or a planned promotion stands afterwards. */
    W6,
    /** An acknowledged order begins, however long the workflow was paused or away. */
    W7,
    /** An output without a key of its own has the key of its order. */
    W8,
    /**
     * Healthy work does not fail because it had to wait, because a neighbour failed, or by a
     * deploy.
     */
    H1,
    /** The timeline says why a work was given up. */
    H2
}
