package io.hadron.worker.plan;

import io.hadron.plugin.Split;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Releases each shard when none of its parents is unfinished. Parents must be added before their
 * children.
 */
final class Lineage {
    static final int MAX_RUNNING = 5_000;
    private static final int MAX_WAITING_BYTES = 96 << 10;

    private final Set<Long> running;
    private final Map<String, Split> waiting = new LinkedHashMap<>();
    private final List<Split> released = new ArrayList<>();
    private int waitingBytes;

    Lineage(PlanState state, List<String> ended) {
        running = new LinkedHashSet<>(state.running());
        ended.forEach(id -> running.remove(Hashes.narrow(id)));
        state.waiting().forEach(this::add);
    }

    /** A split with parents counts as a shard, whatever its size. */
    static boolean isShard(Split split) {
        return split.size() == Split.ENDLESS || !split.after().isEmpty();
    }

    void add(Split shard) {
        if (isUnfinished(shard.id())) {
            return; // The stream has forgotten the id.
        }
        if (shard.after().stream().anyMatch(this::isUnfinished)) {
            waiting.put(shard.id(), shard);
            waitingBytes += SplitBytes.length(shard);
        } else {
            running.add(Hashes.narrow(shard.id()));
            released.add(shard);
        }
    }

    private boolean isUnfinished(String id) {
        return waiting.containsKey(id) || running.contains(Hashes.narrow(id));
    }

    /** False if the checkpoint has no room for another shard. */
    boolean hasRoom() {
        return running.size() < MAX_RUNNING && waitingBytes < MAX_WAITING_BYTES;
    }

    List<Long> running() {
        return List.copyOf(running);
    }

    List<Split> waiting() {
        return List.copyOf(waiting.values());
    }

    List<Split> released() {
        return released;
    }
}
