package io.hadron.core.limit;

/**
 * The answer to the latest ask of a partition, whose number and time it repeats.
 *
 * @param granted all permits that the granter has given to this term of the partition
 */
public record LimitGrant(
        int partition, long askerTerm, long granterTerm, long number, long sentMs, long granted) {}
