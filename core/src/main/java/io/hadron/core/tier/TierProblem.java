package io.hadron.core.tier;

import org.jspecify.annotations.Nullable;

/**
 * A reason why records of a partition do not reach the tier, or cannot be read from it.
 *
 * @param what names the cause for an operator
 */
public record TierProblem(Kind kind, String what) {
    /** Ordered by urgency, with the most urgent last. */
    public enum Kind {
        BEHIND,
        UNREACHABLE,
        CONFLICT,
        DAMAGED
    }

    public static TierProblem behind(String what) {
        return new TierProblem(Kind.BEHIND, what);
    }

    public static TierProblem unreachable(String what) {
        return new TierProblem(Kind.UNREACHABLE, what);
    }

    public static TierProblem damaged(String what) {
        return new TierProblem(Kind.DAMAGED, what);
    }

    /** Returns the more urgent problem, or the first of two equally urgent ones. */
    public static @Nullable TierProblem worse(
            @Nullable TierProblem one, @Nullable TierProblem other) {
        return one == null || (other != null && other.kind.compareTo(one.kind) > 0) ? other : one;
    }
}
