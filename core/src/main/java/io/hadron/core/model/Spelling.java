package io.hadron.core.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Suggests known words that are similar to a misspelled one. Ignores case. */
public final class Spelling {
    private static final int LONGEST = 100;
    private static final int MOST = 3;

    private Spelling() {}

    /** Returns {@code Did you mean a or b?}, or an empty text. */
    public static String didYouMean(String word, Collection<String> known) {
        List<String> near = nearest(word, known);
        return near.isEmpty() ? "" : "Did you mean " + String.join(" or ", near) + "?";
    }

    /**
     * Returns up to three words: the most similar first, then words that begin with the given one.
     */
    public static List<String> nearest(String word, Collection<String> known) {
        if (word.isEmpty() || word.length() > LONGEST) {
            return List.of();
        }
        int maxEdits = Math.min(3, (word.length() + 1) / 3);
        Stream<String> similar =
                byEdits(word, known, maxEdits).values().stream().flatMap(List::stream);
        Stream<String> completed =
                known.stream()
                        .filter(other ->
                                word.length() >= 3 && lower(other).startsWith(lower(word)));
        return Stream.concat(similar, completed).distinct().limit(MOST).toList();
    }

    /** Returns the words that need the fewest edits, or none if all need more than the limit. */
    public static List<String> bestWithin(int maxEdits, String word, Collection<String> known) {
        return byEdits(word, known, maxEdits).values().stream().findFirst().orElse(List.of());
    }

    private static SortedMap<Integer, List<String>> byEdits(
            String word, Collection<String> known, int maxEdits) {
        SortedMap<Integer, List<String>> found = new TreeMap<>();
        for (String other : known) {
            // The lengths are compared first, so that a huge word costs no huge table.
            if (Math.abs(word.length() - other.length()) <= maxEdits) {
                found.computeIfAbsent(distance(lower(word), lower(other)), _ -> new ArrayList<>())
                        .add(other);
            }
        }
        return found.headMap(maxEdits + 1);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns the number of letters to insert, delete, change or swap with their neighbor. */
    static int distance(String a, String b) {
        int[][] rows = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                rows[i][j] = i == 0 ? j : j == 0 ? i : cell(rows, a, b, i, j);
            }
        }
        return rows[a.length()][b.length()];
    }

    private static int cell(int[][] rows, String a, String b, int i, int j) {
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        int best =
                Math.min(Math.min(rows[i - 1][j], rows[i][j - 1]) + 1, rows[i - 1][j - 1] + change);
        boolean swapped =
                i > 1
                        && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(best, rows[i - 2][j - 2] + 1) : best;
    }
}
