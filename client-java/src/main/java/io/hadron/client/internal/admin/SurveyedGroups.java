package io.hadron.client.internal.admin;

import io.hadron.client.admin.GroupInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Consumer groups, with the keys that one message holds up.
 *
 * @param stuckSince lacks the keys whose first message only waits for a member
 */
public record SurveyedGroups(
        List<GroupInfo> groups, Map<GroupInfo.BlockedKey, Instant> stuckSince) {
    /** Returns true if the same message has held up the key since before this time. */
    public boolean isStuck(GroupInfo.BlockedKey key, Instant longAgo) {
        return stuckSince.getOrDefault(key, Instant.MAX).isBefore(longAgo);
    }
}
