package io.hadron.client.internal.admin;

/**
 * A group, a pipeline or a connector that is in the way of its stream's retention.
 *
 * @param holder such as {@code Group/shop/billing}
 * @param stream with its namespace
 * @param held a lower bound for the records that it keeps beyond {@code retention.time}
 * @param lost records that it had not finished; 0 unless {@code retention.size} has overtaken it
 *     lately
 * @param following it takes its progress from the source of a mirror
 * @param letters the stream is its {@code deadLetter}, not its input
 */
public record HeldRecords(
        String holder, String stream, long held, long lost, boolean following, boolean letters) {}
