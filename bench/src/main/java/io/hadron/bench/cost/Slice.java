package io.hadron.bench.cost;

import io.hadron.bench.cost.count.Count;
import io.hadron.bench.cost.count.CountedNode;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The work of the nodes between two readings. */
record Slice(double seconds, double units, Map<Count, Long> counts) {
    /** The counters of some nodes at one moment. */
    record Reading(long nanos, Map<Count, Long> counts) {
        static Reading of(List<CountedNode> nodes) throws IOException, InterruptedException {
            long nanos = System.nanoTime();
            Map<Count, Long> sums = new EnumMap<>(Count.class);
            for (CountedNode node : nodes) {
                node.read().forEach((count, value) -> sums.merge(count, value, Long::sum));
            }
            return new Reading(nanos, sums);
        }

        Slice since(Reading start, double units) {
            Map<Count, Long> grown = new EnumMap<>(counts);
            start.counts.forEach((count, value) -> grown.merge(count, -value, Long::sum));
            return new Slice((nanos - start.nanos) / 1e9, units, grown);
        }
    }

    double perSecond(Count count) {
        return Objects.requireNonNull(counts.get(count)) / seconds;
    }

    /** Returns the count for one unit, without the work that the nodes also do at rest. */
    double perUnit(Count count, double restPerSecond) {
        return (perSecond(count) - restPerSecond) * seconds / units;
    }
}
