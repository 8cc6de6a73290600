package io.hadron.simulation;

/** Parses option values of the command line. */
public final class Arguments {
    private Arguments() {}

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
