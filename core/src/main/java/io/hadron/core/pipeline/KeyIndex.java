package io.hadron.core.pipeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The open instances of a pipeline by key. It is kept only while a revision finds instances by key.
 */
final class KeyIndex {
    private final TreeSet<Instance> open =
            new TreeSet<>(
                    Comparator.<Instance>comparingLong(instance -> instance.keyHash)
                            .thenComparing(Instance.BY_OFFSET));
    private boolean kept;

    boolean isKept() {
        return kept;
    }

    void keep(boolean wanted, InstanceTable instances) {
        if (wanted != kept) {
            kept = wanted;
            open.clear();
            instances.all.values().forEach(this::add);
        }
    }

    void add(Instance instance) {
        if (kept && instance.keyHash != InputEvent.NO_KEY && !instance.phase.isEnded()) {
            open.add(instance);
        }
    }

    void remove(Instance instance) {
        if (kept) {
            open.remove(instance);
        }
    }

    /** Returns the oldest instances of a key that pass a test. */
    List<Instance> find(long keyHash, long keyCheck, int most, Predicate<Instance> test) {
        if (open.isEmpty()) {
            return List.of();
        }
        List<Instance> found = new ArrayList<>(1);
        Instance any = open.first();
        for (Instance instance : open.tailSet(new Instance(-1, any.graph, keyHash, any.root))) {
            if (instance.keyHash != keyHash || found.size() == most) {
                break;
            }
            // An instance of an earlier revision may have only the hash.
            long own = instance.flow == null ? 0 : instance.flow.keyCheck;
            if ((own == keyCheck || own == 0 || keyCheck == 0) && test.test(instance)) {
                found.add(instance);
            }
        }
        return found;
    }

    boolean isOpen(long keyHash, long keyCheck) {
        return !find(keyHash, keyCheck, 1, _ -> true).isEmpty();
    }
}
