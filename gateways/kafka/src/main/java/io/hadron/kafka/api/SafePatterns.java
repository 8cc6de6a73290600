package io.hadron.kafka.api;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import org.apache.kafka.common.errors.InvalidRegularExpression;

/** Compiles the regular expressions of clients in bounded memory. RE2/J unrolls counted repeats. */
public final class SafePatterns {
    private static final int LONGEST = 1_024;
    private static final int LARGEST_UNROLLED = 1 << 18;
    private static final Pattern COUNT = Pattern.compile("\\{(?:\\d+,)?(\\d{1,4}),?\\}");

    private SafePatterns() {}

    /** Throws {@link InvalidRegularExpression} for a text that is malformed or too large. */
    public static Pattern compile(String text) {
        if (text.length() > LONGEST || unrolledSize(text) > LARGEST_UNROLLED) {
            throw new InvalidRegularExpression(
                    "the regular expression is too long, or has too many repeats");
        }
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new InvalidRegularExpression(e.getMessage());
        }
    }

    /** An upper bound: a repeat that may follow a group counts as one of all text before it. */
    private static double unrolledSize(String text) {
        double size = text.length();
        for (Matcher repeat = COUNT.matcher(text); repeat.find(); ) {
            int count = Math.max(1, Integer.parseInt(repeat.group(1)));
            boolean nests =
                    text.startsWith(")", repeat.start() - 1)
                            || text.startsWith("\\E", repeat.start() - 2);
            size = nests ? size * count : size + count;
        }
        return size;
    }
}
