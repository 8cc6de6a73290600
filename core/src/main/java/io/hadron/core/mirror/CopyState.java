package io.hadron.core.mirror;

import java.util.Locale;
import java.util.stream.Stream;

/** The state of one partition of a mirror. The words are stable. */
public enum CopyState {
    COPYING,
    UNREACHABLE,
    REFUSED,
    SOURCE_GONE,
    DIVERGED,
    STALE;

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Only an operator ends such a state. */
    public boolean isStop() {
        return this == SOURCE_GONE || this == DIVERGED || this == STALE;
    }

    public static boolean namesStop(String word) {
        return Stream.of(values()).anyMatch(state -> state.isStop() && state.word().equals(word));
    }
}
