package io.hadron.kafka.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The records that a member has got from one partition. Kafka's acknowledgements lack the tokens.
 */
final class Acquired {
    private final TreeMap<Long, Run> runs = new TreeMap<>();

    int size() {
        return runs.size();
    }

    /** Adds a run, and returns the earlier deliveries of its offsets, whose locks have expired. */
    List<Run> add(Run run) {
        List<Run> earlier = remove(run.from(), run.to());
        runs.put(run.from(), run);
        return earlier;
    }

    List<Run> find(long from, long to) {
        return touching(from, to).stream().map(run -> run.within(from, to)).toList();
    }

    List<Run> remove(long from, long to) {
        List<Run> removed = new ArrayList<>();
        for (Run run : touching(from, to)) {
            runs.remove(run.from());
            if (run.from() < from) {
                runs.put(run.from(), run.within(0, from));
            }
            if (run.to() > to) {
                runs.put(to, run.within(to, Long.MAX_VALUE));
            }
            removed.add(run.within(from, to));
        }
        return removed;
    }

    private List<Run> touching(long from, long to) {
        Map.Entry<Long, Run> before = runs.lowerEntry(from);
        long start = before != null && before.getValue().to() > from ? before.getKey() : from;
        return List.copyOf(runs.subMap(start, to).values());
    }
}
