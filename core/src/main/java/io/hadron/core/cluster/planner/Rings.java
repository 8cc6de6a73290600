package io.hadron.core.cluster.planner;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds cycles in a directed graph. */
final class Rings {
    private Rings() {}

    /**
     * Returns at least one cycle if the graph has any. No two of the returned cycles share a node.
     * Each ends with its first node.
     *
     * @param edges the successors of each node; a node that is no key has none
     */
    static <T extends Comparable<T>> List<List<T>> in(Map<T, List<T>> edges) {
        List<List<T>> rings = new ArrayList<>();
        Set<T> seen = new TreeSet<>();
        Set<T> inRing = new TreeSet<>();
        for (T start : edges.keySet()) {
            if (!seen.add(start)) {
                continue;
            }
            // No recursion: a chain of pipelines may be longer than the stack is deep.
            List<T> path = new ArrayList<>(List.of(start));
            Map<T, Iterator<T>> open =
                    new TreeMap<>(Map.of(start, edges.getOrDefault(start, List.of()).iterator()));
            while (!path.isEmpty()) {
                Iterator<T> rest = Objects.requireNonNull(open.get(path.getLast()));
                if (!rest.hasNext()) {
                    open.remove(path.removeLast());
                    continue;
                }
                T next = rest.next();
                if (seen.add(next)) {
                    path.add(next);
                    open.put(next, edges.getOrDefault(next, List.of()).iterator());
                } else if (open.containsKey(next)) {
                    List<T> ring = new ArrayList<>(path.subList(path.indexOf(next), path.size()));
                    if (ring.stream().noneMatch(inRing::contains)) {
                        inRing.addAll(ring);
                        ring.add(next);
                        rings.add(ring);
                    }
                }
            }
        }
        return rings;
    }
}
