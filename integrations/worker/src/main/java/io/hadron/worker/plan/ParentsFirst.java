package io.hadron.worker.plan;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Passes a listing on so that each split follows its listed parents. A parent that is not in {@code
 * seen} before its child therefore no longer exists.
 */
final class ParentsFirst implements Splits {
    private static final int MAX_CHILDREN = 100_000;

    private final Splits next;
    private final Runnable alive;
    private final Map<String, Split> children = new LinkedHashMap<>();

    ParentsFirst(Splits next, Runnable alive) {
        this.alive = alive;
        this.next = next;
    }

    @Override
    public boolean isFirst() {
        return next.isFirst();
    }

    @Override
    public void skip() {
        alive.run();
    }

    @Override
    public void add(Split split) {
        alive.run();
        if (split.after().isEmpty()) {
            next.add(split);
        } else if (children.size() < MAX_CHILDREN) {
            children.putIfAbsent(split.id(), split);
        } else {
            throw new Fatal(
                    "The source lists more than 100,000 splits with parents. Divide it among several connectors.");
        }
    }

    /**
     * Passes on the splits with parents. Call it only after a complete listing.
     *
     * @param flush stores the splits so far; runs before each generation
     */
    void finish(Runnable flush) {
        while (!children.isEmpty()) {
            List<Split> generation =
                    children.values().stream()
                            .filter(child ->
                                    child.after().stream().noneMatch(children::containsKey))
                            .toList();
            if (generation.isEmpty()) {
                throw new Fatal(
                        "The parents of split "
                                + children.keySet().iterator().next()
                                + " form a loop. Mend the source's listing.");
            }
            flush.run();
            for (Split child : generation) {
                children.remove(child.id());
                next.add(child);
            }
        }
    }
}
