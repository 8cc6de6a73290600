package io.hadron.client.admin;

import org.jspecify.annotations.Nullable;

/**
 * Selects instances of a pipeline.
 *
 * @param parked only those with a parked stage
 * @param open only those that have not ended
 * @param stage only those at this stage; empty = any
 * @param key only those whose event has this key, as UTF-8; null = any
 * @param limit the most instances to return
 */
public record InstanceFilter(
        boolean parked, boolean open, String stage, @Nullable String key, int limit) {
    /** Up to 1,000 instances, open and ended. */
    public static final InstanceFilter ALL = new InstanceFilter(false, false, "", null, 1_000);

    /** Up to 1,000 instances with a parked stage. */
    public static final InstanceFilter PARKED = new InstanceFilter(true, false, "", null, 1_000);

    /** Returns this filter for one key. */
    public InstanceFilter withKey(String wanted) {
        return new InstanceFilter(parked, open, stage, wanted, limit);
    }
}
