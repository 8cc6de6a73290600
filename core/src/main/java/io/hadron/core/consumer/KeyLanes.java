package io.hadron.core.consumer;

import io.hadron.core.consumer.model.BlockedLane;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished messages of each key, in the order of their arrival in the group. Only the first
 * of a lane may be handed out, except in {@link KeyRuns}.
 */
final class KeyLanes {
    /** The place of one message in its lane. */
    static final class Place {
        private final long offset;
        private final long sinceMs;
        private final Lane lane;
        private @Nullable Place before;
        private @Nullable Place after;

        /** The number of the promotion that made it the first of its lane, or 0. Not durable. */
        private long promotion;

        private Place(long offset, long sinceMs, Lane lane) {
            this.offset = offset;
            this.sinceMs = sinceMs;
            this.lane = lane;
        }

        long offset() {
            return offset;
        }

        long sinceMs() {
            return sinceMs;
        }

        long lane() {
            return lane.hash;
        }

        boolean isFirst() {
            return before == null;
        }

        /** The next message of the lane, unless a delay has put a lower offset there. */
        @Nullable Place follower() {
            return after != null && after.offset > offset ? after : null;
        }

        /** The offset of the first message of the lane. */
        long firstOffset() {
            return Objects.requireNonNull(lane.first).offset;
        }
    }

    private static final class Lane {
        private final long hash;
        private @Nullable Place first;
        private @Nullable Place last;
        private int length;

        private Lane(long hash) {
            this.hash = hash;
        }
    }

    private final Map<Long, Lane> lanes = new LinkedHashMap<>();
    private final TreeMap<Long, Place> places = new TreeMap<>();
    private final KeyRuns runs = new KeyRuns();
    private long promotions;

    KeyRuns runs() {
        return runs;
    }

    /** Counts the messages that became the first of their lane because an earlier one left. */
    long promotions() {
        return promotions;
    }

    /**
     * Returns the messages in the ranges that became the first of their lane after this promotion.
     */
    OffsetRanges promotedAfter(long promotion, OffsetRanges ranges) {
        OffsetRanges.Builder found = OffsetRanges.builder();
        for (int i = 0; promotion < promotions && i < ranges.size(); i++) {
            for (Place place : within(ranges.from(i), ranges.to(i))) {
                if (place.promotion > promotion) {
                    found.add(place.offset);
                }
            }
        }
        return found.build();
    }

    boolean isEmpty() {
        return places.isEmpty();
    }

    int size() {
        return places.size();
    }

    @Nullable Place placeOf(long offset) {
        return places.isEmpty() ? null : places.get(offset);
    }

    Collection<Place> within(long from, long to) {
        return places.subMap(from, to).values();
    }

    /** Adds a message at the end of its lane. Returns whether it is the first. */
    boolean join(long offset, long hash, long nowMs) {
        Lane lane = lanes.computeIfAbsent(hash, Lane::new);
        Place place = new Place(offset, nowMs, lane);
        Invariant.check(places.put(offset, place) == null, "offset %d joins a lane twice", offset);
        if (lane.last == null) {
            lane.first = place;
        } else {
            lane.last.after = place;
        }
        place.before = lane.last;
        lane.last = place;
        lane.length++;
        runs.changed(hash);
        return place.isFirst();
    }

    /**
     * Removes the messages in {@code [from, to)}, and reports each message that becomes the first
     * of its lane.
     */
    void leave(long from, long to, LongConsumer first) {
        if (places.isEmpty()) {
            return;
        }
        for (Iterator<Place> leaving = within(from, to).iterator(); leaving.hasNext(); ) {
            Place place = leaving.next();
            leaving.remove();
            unlink(place);
            runs.left(place);
            if (place.before == null && place.after != null) {
                place.after.promotion = ++promotions;
                first.accept(place.after.offset);
            }
        }
    }

    private void unlink(Place place) {
        Lane lane = place.lane;
        if (place.before == null) {
            lane.first = place.after;
        } else {
            place.before.after = place.after;
        }
        if (place.after == null) {
            lane.last = place.before;
        } else {
            place.after.before = place.before;
        }
        if (--lane.length == 0) {
            lanes.remove(lane.hash);
        }
    }

    void clear() {
        lanes.clear();
        places.clear();
        runs.clear();
    }

    /**
     * Visits lane after lane, by the offset of their first message, and each from its first message
     * to its last.
     */
    void forEach(Consumer<Place> action) {
        for (Place first : places.values()) {
            for (Place place = first.isFirst() ? first : null; place != null; place = place.after) {
                action.accept(place);
            }
        }
    }

    /**
     * Returns the lanes in which messages wait, at most {@code limit}, lowest first offset first.
     */
    List<BlockedLane> blocked(int limit) {
        List<BlockedLane> found = new ArrayList<>();
        for (Lane lane : lanes.values()) {
            Place first = Objects.requireNonNull(lane.first);
            if (first.after != null) {
                found.add(new BlockedLane(first.offset, lane.length - 1, first.after.sinceMs));
            }
        }
        return found.stream()
                .sorted(Comparator.comparingLong(BlockedLane::first))
                .limit(limit)
                .toList();
    }
}
