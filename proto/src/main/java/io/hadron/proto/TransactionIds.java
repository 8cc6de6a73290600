package io.hadron.proto;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The layout of transaction ids: bit 61, the partition of the transaction controller in bits 52 to
 * 60, and a counter. An id is the producer id of the transaction's batches. Users see it as {@code
 * 2-0000004f1c}.
 */
public final class TransactionIds {
    /** The stream whose partitions hold the logs of the transaction controllers. */
    public static final String STREAM = "_hadron/transactions";

    private static final long MARK = 1L << 61;
    private static final long KAFKA = 1L << 51;
    private static final int COUNTER_BITS = 52;
    private static final int CONTROLLERS = 512;
    private static final int DIGITS = 10;
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,3})-([0-9a-fA-F]{1,13})");

    private TransactionIds() {}

    /** Returns the lowest id of a controller. */
    public static long first(int controller) {
        return MARK | (long) controller << COUNTER_BITS;
    }

    /** Returns the partition of the controller that gave out the id. */
    public static int controller(long id) {
        return (int) (id >>> COUNTER_BITS) & (CONTROLLERS - 1);
    }

    /**
     * Returns the lowest producer id that a controller gives to Kafka's transactional producers.
     */
    public static long firstOfKafka(int controller) {
        return first(controller) | KAFKA;
    }

    /** Whether the id names a transactional producer of Kafka's protocol: bit 51 is set too. */
    public static boolean isKafka(long id) {
        return (id & -MARK) == MARK && (id & KAFKA) != 0;
    }

    /** Returns the partition of the controller that keeps one of Kafka's transactional ids. */
    public static int controllerOf(String transactionalId, int controllers) {
        return Math.floorMod(transactionalId.hashCode(), controllers);
    }

    public static String text(long id) {
        String counter = Long.toHexString(id & ((1L << COUNTER_BITS) - 1));
        return controller(id) + "-" + "0".repeat(Math.max(0, DIGITS - counter.length())) + counter;
    }

    /** Returns the id for its text, or an empty result if the text has another form. */
    public static OptionalLong parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        if (!parts.matches() || Integer.parseInt(parts.group(1)) >= CONTROLLERS) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(
                first(Integer.parseInt(parts.group(1))) | Long.parseLong(parts.group(2), 16));
    }
}
