package io.hadron.bench.compare;

import java.util.ArrayList;
import java.util.List;

/**
 * One load of a comparison.
 *
 * @param id name for the option {@code --only}
 * @param filler arguments of a load that fills the stream first and is not measured; empty = none
 * @param arguments arguments of {@code bench}, without broker and stream
 * @param goals the compared figures; the first one is compared with Kafka's
 * @param cpu condition for the CPU time of the brokers
 */
record Step(
        String id,
        String title,
        List<String> filler,
        List<String> arguments,
        List<Goal> goals,
        Bar cpu) {
    private static final int WARM_UP_DIVISOR = 20;

    /** One line of a report: a figure of Hadron against the same figure of another broker. */
    record Goal(Side other, Metric metric, Bar bar) {}

    Step {
        filler = List.copyOf(filler);
        arguments = List.copyOf(arguments);
        goals = List.copyOf(goals);
    }

    Step(
            String id,
            String title,
            Metric metric,
            Bar bar,
            List<String> filler,
            List<String> arguments) {
        this(
                id,
                title,
                filler,
                arguments,
                List.of(new Goal(Side.KAFKA, metric, bar)),
                new Bar.None());
    }

    /** Returns the arguments of a later load, whose warm-up only has to connect the client. */
    List<String> repetition() {
        List<String> shorter = new ArrayList<>(arguments);
        int value = shorter.indexOf("--warmup") + 1;
        if (value > 0) {
            shorter.set(value, Long.toString(Long.parseLong(shorter.get(value)) / WARM_UP_DIVISOR));
        }
        return shorter;
    }

    Metric metric() {
        return goals.getFirst().metric();
    }

    /** Returns a copy with one more compared figure. */
    Step and(Side other, Metric metric, Bar bar) {
        List<Goal> more = new ArrayList<>(goals);
        more.add(new Goal(other, metric, bar));
        return new Step(id, title, filler, arguments, more, cpu);
    }

    Step withCpu(Bar bar) {
        return new Step(id, title, filler, arguments, goals, bar);
    }

    boolean runsOn(Side side) {
        return side == Side.HADRON || goals.stream().anyMatch(goal -> goal.other() == side);
    }
}
