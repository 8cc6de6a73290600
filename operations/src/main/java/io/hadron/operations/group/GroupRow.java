package io.hadron.operations.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.GroupInfo;

/**
 * A consumer group in a list. A group of Kafka's clients has a row for each of its streams.
 *
 * @param namespace the namespace of the group
 * @param name the name; {@code kafka:ID} for a group of Kafka's clients
 * @param stream the stream that it reads; empty for a group of Kafka's clients without streams
 * @param paused whether deliveries are paused in all partitions that have answered
 * @param mirror whether the group follows its original at the source of a mirror, and so has no
 *     members
 * @param deadLetter the stream for dead letters; empty = none
 * @param partitions the number of partitions, answered or not
 */
public record GroupRow(
        String namespace,
        String name,
        String stream,
        boolean paused,
        boolean mirror,
        String deadLetter,
        int partitions,
        @JsonUnwrapped GroupFigures figures) {
    static GroupRow of(GroupInfo group, GroupFigures figures) {
        return new GroupRow(
                group.namespace(),
                group.name(),
                group.stream(),
                group.paused(),
                group.mirror(),
                group.deadLetter(),
                group.partitionCount(),
                figures);
    }
}
