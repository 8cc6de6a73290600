package io.hadron.simulation.mirror;

import io.hadron.history.Rule;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.world.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares a copy with the records that were committed in its source.
 *
 * @param name names the copy in a report
 * @param copy the records by offset
 * @param covered the offsets that the copy stands for
 */
record Comparison(
        Scene scene,
        Rule rule,
        String name,
        long source,
        SortedMap<Long, Fetched> copy,
        LongPredicate covered) {

    /** A copy has its own terms. */
    static boolean isSame(Fetched one, @Nullable Fetched other) {
        return other != null
                && one.offset() == other.offset()
                && one.value().equals(other.value())
                && one.headers().equals(other.headers());
    }

    /**
     * Reports the differences, and returns the offsets that only retention explains.
     *
     * @param replacing the offsets whose records may have replaced a missing one
     */
    List<Long> check(LongPredicate replacing) {
        NavigableMap<Long, Fetched> originals = scene.log(source).visible();
        for (Fetched record : copy.values()) {
            Fetched original = originals.get(record.offset());
            if (!isSame(record, original)) {
                scene.broken(rule, name + " has " + record + ", but the source has " + original);
            }
        }
        List<Long> lost = new ArrayList<>();
        for (Fetched record : originals.values()) {
            if (!covered.test(record.offset()) || copy.containsKey(record.offset())) {
                continue;
            }
            if (scene.controller().isCompacted(source) && isNeedless(record, replacing)) {
                scene.reached(Situation.COPY_OF_COMPACTED_LOG);
            } else if (record.offset() < scene.trimmedTo(source)) {
                lost.add(record.offset());
            } else {
                scene.broken(rule, name + " lacks " + record);
            }
        }
        return lost;
    }

    /** A tombstone is needed as long as the copy has a value that it deletes. */
    private boolean isNeedless(Fetched record, LongPredicate replacing) {
        SimUpdate update = SimUpdate.of(record);
        Predicate<Fetched> sameKey = other -> SimUpdate.of(other).key().equals(update.key());
        if (scene.log(source).visible().tailMap(record.offset(), false).values().stream()
                .filter(sameKey)
                .anyMatch(later -> replacing.test(later.offset()))) {
            return true;
        }
        List<Fetched> earlier =
                copy.headMap(record.offset()).values().stream().filter(sameKey).toList();
        return update.deletes() && (earlier.isEmpty() || SimUpdate.of(earlier.getLast()).deletes());
    }
}
