package io.hadron.operations.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.internal.admin.SurveyedGroups;
import io.hadron.operations.Absent;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group, partition by partition.
 *
 * @param namespace the namespace of the group
 * @param name the name; {@code kafka:ID} for a group of Kafka's clients
 * @param stream the stream that it reads; for a group of Kafka's clients all streams, joined by
 *     commas
 * @param id the unique id of the group; 0 for a group of Kafka's clients
 * @param paused whether deliveries are paused in all partitions that have answered
 * @param mirror whether the group follows its original at the source of a mirror, and so has no
 *     members
 * @param deadLetter the stream for dead letters; empty = none
 * @param partitions the partitions that have answered
 * @param kafka only for a group of Kafka's clients
 */
public record GroupDetails(
        String namespace,
        String name,
        String stream,
        long id,
        boolean paused,
        boolean mirror,
        String deadLetter,
        @JsonUnwrapped GroupFigures figures,
        List<GroupPartition> partitions,
        @Absent @Nullable KafkaMembership kafka) {
    public static GroupDetails of(GroupInfo group) {
        return of(group, GroupFigures.of(group), _ -> SurveyedGroups.MoreTotals.NONE);
    }

    static GroupDetails of(
            GroupInfo group,
            GroupFigures figures,
            Function<GroupInfo.Partition, SurveyedGroups.MoreTotals> totals) {
        return of(
                group,
                figures,
                group.partitions().stream()
                        .map(part -> GroupPartition.of(part, null, totals.apply(part)))
                        .toList(),
                null);
    }

    static GroupDetails of(
            GroupInfo group,
            GroupFigures figures,
            List<GroupPartition> partitions,
            @Nullable KafkaMembership kafka) {
        return new GroupDetails(
                group.namespace(),
                group.name(),
                group.stream(),
                group.id(),
                group.paused(),
                group.mirror(),
                group.deadLetter(),
                figures,
                partitions,
                kafka);
    }
}
