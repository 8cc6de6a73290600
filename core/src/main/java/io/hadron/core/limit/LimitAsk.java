package io.hadron.core.limit;

/**
 * The whole demand of one partition. Its counts are sums since both leaders began, so a lost or
 * repeated message does no harm.
 *
 * @param number orders the asks of a term
 * @param sentMs by the asker's clock
 * @param wanted the starts that wait for a permit
 * @param holding the work in flight, and the permits that are still valid
 * @param returned the permits that have started nothing
 */
public record LimitAsk(
        long granterTerm,
        long number,
        long sentMs,
        int wanted,
        int holding,
        long received,
        long returned) {
    boolean repeats(LimitAsk other) {
        return granterTerm == other.granterTerm
                && wanted == other.wanted
                && holding == other.holding
                && received == other.received
                && returned == other.returned;
    }
}
