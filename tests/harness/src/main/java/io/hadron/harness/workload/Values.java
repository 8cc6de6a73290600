package io.hadron.harness.workload;

import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Creates the values of records. Small values are just names. Large values consist of a name and a
 * long tail that depends on it; a history contains a short description instead of the tail, which
 * shows whether the tail is intact.
 */
final class Values {
    /** Length of the tail. Nodes write values of this size to separate payload files. */
    private static final int TAIL = 600 << 10;

    private static final int MOST_TOLD = 100;
    private static final char BEHIND_NAME = ':';
    private static final String LETTERS = letters();

    private Values() {}

    private static String letters() {
        return new Random(1)
                .ints(2 * TAIL, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Returns the large value with this name. */
    static String large(String name) {
        int from = tail(name);
        return name + BEHIND_NAME + LETTERS.substring(from, from + TAIL);
    }

    private static int tail(String name) {
        return Math.floorMod(name.hashCode(), TAIL);
    }

    /** Returns the text that represents a sent or received value in a history. */
    static String told(@Nullable String value) {
        String all = String.valueOf(value);
        int end = all.indexOf(BEHIND_NAME);
        if (end >= 0) {
            String name = all.substring(0, end);
            int tail = end + 1;
            if (all.length() == tail + TAIL && LETTERS.regionMatches(tail(name), all, tail, TAIL)) {
                return name + " and its tail";
            }
        }
        return all.length() <= MOST_TOLD
                ? all
                : "%s... (%d letters, which differ from the sent value)"
                        .formatted(all.substring(0, MOST_TOLD), all.length());
    }
}
