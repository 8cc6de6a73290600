package io.hadron.operations.group;

import io.hadron.client.admin.GroupInfo;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a group over the partitions that have answered. They are null if none has.
 *
 * @param members the number of connected consumers
 * @param outstanding messages that were delivered at least once, and are not finished
 * @param inFlight messages that a member holds now
 * @param waiting messages that wait for their redelivery
 * @param deadLettering messages that were given up, and are not in the dead-letter stream yet
 * @param undecided unfinished messages that an open transaction has published
 * @param locked messages whose ack is part of an open transaction
 * @param delayed messages that are not due yet; they count neither as outstanding nor as lag
 * @param behindKey messages that wait for an earlier one of their key
 * @param lag unfinished messages, delivered or not
 * @param lagMs the age of the oldest unfinished message
 * @param complete whether all partitions have answered. Otherwise the figures are lower bounds, or
 *     null if none has
 * @param unanswered the partitions that the figures lack
 */
public record GroupFigures(
        @Nullable Long members,
        @Nullable Long outstanding,
        @Nullable Long inFlight,
        @Nullable Long waiting,
        @Nullable Long deadLettering,
        @Nullable Long undecided,
        @Nullable Long locked,
        @Nullable Long delayed,
        @Nullable Long behindKey,
        @Nullable Long lag,
        @Nullable Long lagMs,
        boolean complete,
        List<GroupPartition.Unanswered> unanswered) {
    static GroupFigures of(GroupInfo group) {
        boolean known = !group.partitions().isEmpty();
        // A member has a channel on every partition.
        long members =
                group.partitions().stream()
                        .flatMap(partition -> partition.members().stream())
                        .map(member -> member.name() + "@" + member.address())
                        .distinct()
                        .count();
        return of(group, known, known ? members : null, GroupPartition.Unanswered.all(group));
    }

    static GroupFigures of(
            GroupInfo group,
            boolean known,
            @Nullable Long members,
            List<GroupPartition.Unanswered> unanswered) {
        return new GroupFigures(
                members,
                known ? sum(group, part -> part.counts().outstanding()) : null,
                known ? sum(group, part -> part.counts().inFlight()) : null,
                known ? sum(group, part -> part.counts().waiting()) : null,
                known ? sum(group, part -> part.counts().deadLettering()) : null,
                known ? sum(group, part -> part.counts().undecided()) : null,
                known ? sum(group, part -> part.counts().locked()) : null,
                known ? sum(group, part -> part.heldBack().delayed()) : null,
                known ? sum(group, part -> part.heldBack().behindKey()) : null,
                known ? group.lag() : null,
                known ? group.lagMs() : null,
                group.isComplete(),
                unanswered);
    }

    private static long sum(GroupInfo group, ToLongFunction<GroupInfo.Partition> figure) {
        return group.partitions().stream().mapToLong(figure).sum();
    }

    GroupFigures withoutLag() {
        return withLag(0L);
    }

    GroupFigures withUnknownLag() {
        return withLag(null);
    }

    private GroupFigures withLag(@Nullable Long both) {
        return new GroupFigures(
                members,
                outstanding,
                inFlight,
                waiting,
                deadLettering,
                undecided,
                locked,
                delayed,
                behindKey,
                both,
                both,
                complete,
                unanswered);
    }
}
