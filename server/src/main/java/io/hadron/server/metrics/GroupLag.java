package io.hadron.server.metrics;

import java.util.Map;

/**
 * The lag of a consumer group, over all partitions that this node leads.
 *
 * @param messages number of unfinished messages
 * @param millis age of the oldest unfinished message; 0 if there is none, and negative if the tier
 *     has not told it
 * @param delivered messages that were handed out, by partition
 */
public record GroupLag(
        String namespace,
        String group,
        String stream,
        long messages,
        long millis,
        Map<Integer, Long> delivered) {
    public GroupLag(String namespace, String group, String stream, long messages, long millis) {
        this(namespace, group, stream, messages, millis, Map.of());
    }

    /** Returns the larger of two ages. It is unknown if either is. */
    public static long older(long oneMs, long otherMs) {
        return oneMs < 0 || otherMs < 0 ? -1 : Math.max(oneMs, otherMs);
    }
}
