package io.hadron.bench.sustain;

/**
 * A stretch of load on a {@link Flow}. It ends when all its records have arrived.
 *
 * @param rate records a second; 0 = as many as the client takes
 * @param records the most records to send
 */
public record Turn(Mode mode, double rate, double seconds, long records) {
    /** The reaction to a broker that falls behind. */
    public enum Mode {
        /** The sender waits for the handler, and stops on time. The latency has no meaning. */
        WARM,
        /** Each record that is due is sent, however late. */
        COUNTED
    }

    public static Turn of(Mode mode, double rate, double seconds) {
        return new Turn(mode, rate, seconds, rate == 0 ? Long.MAX_VALUE : (long) (rate * seconds));
    }

    /** Returns a turn that stores this many records at full speed. */
    public static Turn fill(long records) {
        return new Turn(Mode.WARM, 0, 120, records);
    }
}
