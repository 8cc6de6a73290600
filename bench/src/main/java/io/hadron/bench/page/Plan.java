package io.hadron.bench.page;

import io.hadron.bench.compare.HadronLauncher;
import io.hadron.bench.sustain.Slice;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The times and sides of a measurement.
 *
 * @param pairs rounds of each row with a peer; 0 = as usual
 * @param slice seconds of a turn; 0 = as usual
 * @param warmUp seconds of load that Kafka gets before its first turn
 * @param trial seconds of a trial; 0 = no trial
 * @param before the launcher of another build of Hadron
 */
record Plan(int pairs, int slice, int warmUp, int trial, @Nullable Path before) {
    static final int WARM_UP = 180;

    boolean isTrial() {
        return trial > 0;
    }

    List<Contender> sides(Load load) {
        return load.sides.stream()
                .filter(side -> side != Contender.BEFORE || before != null)
                .toList();
    }

    int rounds(Load load) {
        return sides(load).size() > 1 && pairs > 0 ? pairs : isTrial() ? 1 : load.rounds();
    }

    int seconds(Load load) {
        if (load.seconds == 0) {
            return 0;
        }
        if (load.part.takesTurns()) {
            return slice > 0 ? slice : isTrial() ? trial / Slice.ALL : load.seconds;
        }
        return isTrial() ? trial : load.seconds;
    }

    /**
     * Hadron starts with stored profiles. Its builds need only be equally warm among each other.
     */
    double warmSeconds(Part part, Contender host) {
        return warmUp * (host == Contender.KAFKA ? 1 : part == Part.SPEED ? 0.6 : 0.25);
    }

    /** Returns the longest time that a side gets to become warm on one load. */
    double loadWarmSeconds() {
        return warmUp / 6.0;
    }

    /** Reduces a size in a trial. */
    int size(int full) {
        return isTrial() ? full / 16 : full;
    }

    Path script(Contender side) {
        return side == Contender.BEFORE ? Objects.requireNonNull(before) : HadronLauncher.script();
    }

    /** Returns the name under which a build of Hadron is stored. */
    String name(Contender side) {
        return side == Contender.BEFORE
                ? "Hadron " + Origin.commit(script(side).resolveSibling("."))
                : "Hadron";
    }
}
