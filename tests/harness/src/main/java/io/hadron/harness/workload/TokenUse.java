package io.hadron.harness.workload;

/**
 * A request that a node accepted with a token, or a message that it delivered. Times are those of
 * {@link Recorder#now}; the node acted between the two.
 *
 * @param node the index of the node that the client was given
 * @param begun the start of the request; for a message, the start of its publish
 * @param ended the arrival of the answer or message
 */
public record TokenUse(Kind kind, int node, long begun, long ended) {
    public enum Kind {
        PUBLISH,
        TRANSACTION,
        READ,
        DELIVERY,
        TOPIC_MESSAGE,
        NEW_CONNECTION;

        /** Returns true if the client's own node serves it, and false if a leader does. */
        boolean isLocal() {
            return this == TOPIC_MESSAGE || this == NEW_CONNECTION;
        }
    }
}
