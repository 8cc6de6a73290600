package io.hadron.bench.compare;

import java.util.Locale;

/** The condition that a measured value has to meet. */
public sealed interface Bar {
    /** Hadron's median divided by the other broker's is at least this. */
    record RatioAtLeast(double limit) implements Bar {}

    /** Hadron's median divided by the other broker's is at most this. */
    record RatioAtMost(double limit) implements Bar {}

    /** Hadron's median is at most this, regardless of the other broker. */
    record ValueAtMost(double limit) implements Bar {}

    /** Hadron's median is at least this, regardless of the other broker. */
    record ValueAtLeast(double limit) implements Bar {}

    /** No condition: the value is shown for information. */
    record None() implements Bar {}

    /** Judges a single figure, which may itself be a ratio. */
    default boolean holds(double figure) {
        return holds(figure, 1);
    }

    default boolean holds(double hadron, double other) {
        return switch (this) {
            case RatioAtLeast(double limit) -> hadron >= limit * other;
            case RatioAtMost(double limit) -> hadron <= limit * other;
            case ValueAtMost(double limit) -> hadron <= limit;
            case ValueAtLeast(double limit) -> hadron >= limit;
            case None() -> true;
        };
    }

    /** Returns the condition as text. */
    default String text() {
        return switch (this) {
            case RatioAtLeast(double limit) -> String.format(Locale.ROOT, ">= %.1f x", limit);
            case RatioAtMost(double limit) -> String.format(Locale.ROOT, "<= %.1f x", limit);
            case ValueAtMost(double limit) -> String.format(Locale.ROOT, "<= %.4g", limit);
            case ValueAtLeast(double limit) -> String.format(Locale.ROOT, ">= %.4g", limit);
            case None() -> "";
        };
    }
}
