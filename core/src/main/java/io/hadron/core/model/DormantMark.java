package io.hadron.core.model;

/**
 * A leader's statement that all replicas of an unused log agree. A write may have overtaken it, so
 * it says nothing about the entries after its end.
 *
 * @param session of the leader's process
 * @param end the committed end, which every replica held
 * @param dueMs the wall time at which the partition has work again, or {@link #NEVER}
 */
public record DormantMark(long session, long end, long dueMs) {
    public static final long NEVER = Long.MAX_VALUE;
}
