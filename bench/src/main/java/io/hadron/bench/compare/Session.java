package io.hadron.bench.compare;

import java.util.List;
import java.util.function.Predicate;

/**
 * Steps that run on the same broker process. Its data is deleted afterwards.
 *
 * @param durability which brokers sync records to disk before they acknowledge them
 */
record Session(String id, Durability durability, List<Step> steps) {
    /** Which brokers sync records to disk before they acknowledge them. */
    enum Durability {
        BOTH,
        ALL_BUT_KAFKA,
        NEITHER
    }

    Session {
        steps = List.copyOf(steps);
    }

    /** Returns whether this broker syncs records to disk before it acknowledges them. */
    boolean fsync(Side side) {
        return switch (durability) {
            case BOTH -> true;
            case ALL_BUT_KAFKA -> side != Side.KAFKA;
            case NEITHER -> false;
        };
    }

    /** Returns the steps for this broker. */
    List<Step> steps(Side side) {
        return steps.stream().filter(step -> step.runsOn(side)).toList();
    }

    /** Returns a copy with only the wanted steps. */
    Session only(Predicate<String> wanted) {
        return new Session(
                id, durability, steps.stream().filter(step -> wanted.test(step.id())).toList());
    }
}
