package io.hadron.client.internal.admin;

import io.hadron.client.admin.GroupInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Consumer groups, with the keys that one message holds up.
 *
 * @param stuckSince lacks the keys whose first message only waits for a member
 * @param readProblems why the tier does not give a partition its next messages
 * @param uncounted the partitions whose lag is an upper bound, because the tier has not answered
 */
public record SurveyedGroups(
        List<GroupInfo> groups,
        Map<GroupInfo.BlockedKey, Instant> stuckSince,
        Map<GroupInfo.Partition, String> readProblems,
        Set<GroupInfo.Partition> uncounted,
        Map<GroupInfo.Partition, MoreTotals> moreTotals) {
    /** The running counts that {@link GroupInfo.Totals}, a released record, has no room for. */
    public record MoreTotals(long postponed, long unmatched) {
        public static final MoreTotals NONE = new MoreTotals(0, 0);
    }

    public MoreTotals totalsOf(GroupInfo.Partition partition) {
        return moreTotals.getOrDefault(partition, MoreTotals.NONE);
    }

    public boolean knowsLag(GroupInfo group) {
        return group.partitions().stream().noneMatch(uncounted::contains);
    }

    /** Returns true if the same message has held up the key since before this time. */
    public boolean isStuck(GroupInfo.BlockedKey key, Instant longAgo) {
        return stuckSince.getOrDefault(key, Instant.MAX).isBefore(longAgo);
    }
}
