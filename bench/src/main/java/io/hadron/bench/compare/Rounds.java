package io.hadron.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/**
 * Lets the sides of a comparison take turns, since the speed of a machine drifts.
 *
 * @param warm rounds before the measured ones; their results are dropped
 */
public record Rounds(int warm, int measured, Order order) {
    /** The order of the sides from round to round. */
    public enum Order {
        /** For sides that start anew in each round. */
        FIXED,
        /** Forwards and backwards, so that a warming broker favours no side. */
        ALTERNATING,
        /** Each round begins with another side. */
        ROTATING
    }

    /** Measures one side. Measured rounds count from 0, and those of the warm-up are negative. */
    public interface Probe<S, R, E extends Exception> {
        R measure(S side, int round) throws E;
    }

    public static Rounds alternating(int warm, int measured) {
        return new Rounds(warm, measured, Order.ALTERNATING);
    }

    /** Returns a list for each side, with its results in the order of the rounds. */
    public <S, R, E extends Exception> List<List<R>> run(List<S> sides, Probe<S, R, E> probe)
            throws E {
        List<Integer> places = IntStream.range(0, sides.size()).boxed().toList();
        List<List<R>> results = sides.stream().<List<R>>map(_ -> new ArrayList<>()).toList();
        for (int round = -warm; round < measured; round++) {
            for (int place : inOrder(places, round)) {
                R result = probe.measure(sides.get(place), round);
                if (round >= 0) {
                    results.get(place).add(result);
                }
            }
        }
        return results;
    }

    private List<Integer> inOrder(List<Integer> places, int round) {
        return switch (order) {
            case FIXED -> places;
            case ALTERNATING -> round % 2 == 0 ? places : places.reversed();
            case ROTATING ->
                    places.stream()
                            .map(place -> Math.floorMod(place - warm - round, places.size()))
                            .toList();
        };
    }

    /** Relates two sides within each round. */
    static List<Double> paired(
            List<Double> first, List<Double> second, DoubleBinaryOperator relation) {
        return IntStream.range(0, first.size())
                .mapToObj(i -> relation.applyAsDouble(first.get(i), second.get(i)))
                .toList();
    }

    static String name(int round) {
        return round < 0 ? "warm-up" : "pair " + (round + 1);
    }
}
