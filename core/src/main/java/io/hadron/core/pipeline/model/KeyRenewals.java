package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts how often the earlier children of a call have undone each of their stages. A stage gets
 * new idempotency keys with each count, and all other stages keep theirs. Part of the stored
 * format.
 *
 * @param text sorted pairs {@code PATH=COUNT}. A path is {@code STAGE~ROUND}, or {@code
 *     STAGE~ROUND:ITEM>PATH} for a stage of a further child
 */
public record KeyRenewals(String text) {
    public static final KeyRenewals NONE = new KeyRenewals("");

    /** Some work may have been undone, so neither its old key nor a new one is safe. */
    public static final KeyRenewals UNKNOWN = new KeyRenewals("?");

    /** The text must fit the room for headers in the record of a call. */
    private static final int MOST_CHARS = 1_024;

    /** Returns {@link #UNKNOWN} if the counts are too many. */
    public static KeyRenewals of(SortedMap<String, Integer> counts) {
        String text =
                counts.entrySet().stream()
                        .map(count -> count.getKey() + "=" + count.getValue())
                        .collect(Collectors.joining(","));
        return text.isEmpty() ? NONE : text.length() > MOST_CHARS ? UNKNOWN : new KeyRenewals(text);
    }

    public static String path(String stage, int round) {
        return stage + "~" + round;
    }

    /** Returns the start of all paths in the child of a task. */
    public static String prefix(String stage, int round, int item) {
        return path(stage, round) + (item < 0 ? "" : ":" + item) + ">";
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    public boolean isUnknown() {
        return equals(UNKNOWN);
    }

    public SortedMap<String, Integer> counts() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (String pair : isEmpty() || isUnknown() ? new String[0] : text.split(",", -1)) {
            int sign = pair.indexOf('=');
            counts.put(pair.substring(0, sign), Integer.parseInt(pair.substring(sign + 1)));
        }
        return counts;
    }

    /** Returns the paths for an operator, without the number of a first round. */
    public List<String> stages() {
        return counts().keySet().stream().map(path -> path.replaceAll("~1\\b", "")).toList();
    }

    public int count(String stage, int round) {
        return isEmpty() ? 0 : counts().getOrDefault(path(stage, round), 0);
    }

    /** Returns the end of a stage's name in its keys and ids. */
    public String suffix(String stage, int round) {
        int count = count(stage, round);
        return (round > 1 ? "~" + round : "") + (count > 0 ? "^" + count : "");
    }

    /** Returns the counts below a {@link #prefix}, as that child sees them. */
    public KeyRenewals below(String prefix) {
        SortedMap<String, Integer> inner = new TreeMap<>();
        counts().forEach((path, count) -> {
            if (path.startsWith(prefix)) {
                inner.put(path.substring(prefix.length()), count);
            }
        });
        return of(inner);
    }

    /** Adds other counts below a prefix. The higher count wins, so an answer may be repeated. */
    public KeyRenewals merge(String prefix, KeyRenewals other) {
        if (isUnknown() || other.isEmpty()) {
            return this;
        }
        SortedMap<String, Integer> all = counts();
        other.counts().forEach((path, count) -> all.merge(prefix + path, count, Math::max));
        return other.isUnknown() ? UNKNOWN : of(all);
    }

    public int heapBytes() {
        return isEmpty() ? 0 : 64 + text.length();
    }

    public void write(ByteWriter out) {
        out.writeText(text);
    }

    public static KeyRenewals read(ByteReader in) {
        String text = in.readText();
        return text.isEmpty() ? NONE : new KeyRenewals(text);
    }
}
