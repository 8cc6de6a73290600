package io.hadron.core.transaction.kafka;

import java.util.stream.Stream;

/** Forgets idle transactional ids: after seven days, or after an hour if the room is needed. */
final class IdExpiry {
    static final int MOST_IDS = 100_000;
    static final long EVICTION_MS = 3_600_000;
    static final long EXPIRY_MS = 7 * 24 * EVICTION_MS;

    /** A controller takes this many ids even if the heap is full. */
    static final int LEAST_IDS = 16;

    private static final int PER_TICK = 1_000;

    private final Slots slots;
    private final Lifecycle lifecycle;
    private final Surroundings world;

    IdExpiry(Slots slots, Lifecycle lifecycle, Surroundings world) {
        this.slots = slots;
        this.lifecycle = lifecycle;
        this.world = world;
    }

    /**
     * Converts a logged time of use. A wrong clock still leaves the id an hour before it expires.
     */
    long inheritedActiveMs(ProducerRow row) {
        return world.nowMs()
                - Math.clamp(world.wallMs() - row.activeMs(), 0, EXPIRY_MS - EVICTION_MS);
    }

    void tick() {
        idle(EXPIRY_MS).limit(PER_TICK).toList().forEach(this::forget);
    }

    /** Returns whether another id may be created. */
    boolean makeRoom() {
        int count = slots.all().size();
        return count < LEAST_IDS
                || (count < MOST_IDS && !world.isHeapFull())
                || idle(EVICTION_MS).findFirst().map(this::forget).orElse(false);
    }

    private Stream<Slot> idle(long idleMs) {
        long beforeMs = world.nowMs() - idleMs;
        return slots.all().stream()
                .takeWhile(slot -> slot.activeMs <= beforeMs)
                .filter(slot -> !lifecycle.unfinished().contains(slot));
    }

    /** Returns false if partitions must get a marker first. */
    private boolean forget(Slot slot) {
        if (slot.unsure) {
            lifecycle.abort(slot, KafkaEffect.Cause.EXPIRY);
            return false;
        }
        slots.forget(slot);
        return true;
    }
}
