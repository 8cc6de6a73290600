package io.hadron.simulation;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the command lines of the simulator and the harness. */
public final class Arguments {
    private Arguments() {}

    /**
     * Fills the annotated options of an object, from left to right.
     *
     * @param incomplete the message for a last word that is unknown or lacks its value
     * @throws IllegalArgumentException with a message of one line
     */
    public static <T> T parse(T options, String[] words, String incomplete) {
        try {
            new CommandLine(options)
                    .setOverwrittenOptionsAllowed(true)
                    .setAllowOptionsAsOptionParameters(true)
                    .setExpandAtFiles(false)
                    .parseArgs(words);
            return options;
        } catch (ParameterException e) {
            throw new IllegalArgumentException(message(e, words[words.length - 1], incomplete), e);
        }
    }

    private static String message(ParameterException refusal, String last, String incomplete) {
        if (refusal.getCause() instanceof IllegalArgumentException badValue) {
            return String.valueOf(badValue.getMessage());
        }
        String word =
                refusal instanceof UnmatchedArgumentException unknown
                        ? unknown.getUnmatched().getFirst()
                        : last;
        return word.equals(last) ? incomplete + ": " + word : "unknown option " + word;
    }

    /**
     * Parses a number from {@code least} to {@code most}.
     *
     * @param most the largest allowed value; Long.MAX_VALUE = no limit
     * @throws IllegalArgumentException if the value is not allowed; the message names the option
     *     and its range
     */
    public static long number(String option, String value, long least, long most) {
        try {
            long number = Long.parseLong(value);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                option
                        + " takes a number "
                        + (most == Long.MAX_VALUE
                                ? "of at least " + least
                                : "from " + least + " to " + most)
                        + ", not "
                        + value);
    }
}
