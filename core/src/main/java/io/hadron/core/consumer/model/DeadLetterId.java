package io.hadron.core.consumer.model;

import io.hadron.core.machine.Invariant;

/**
 * The identity of a dead letter in its group. An id is never reused. An idempotent producer
 * publishes the copies: the generation is its producer epoch, and the sequence its sequence. Its
 * producer id is derived from this controller and the group.
 *
 * @param generation 0 for the group's first dead-letter target; each change of the target adds 1,
 *     and a loss of log entries adds more
 * @param sequence starts at 0 in each generation and has no gaps
 */
public record DeadLetterId(int generation, long sequence) implements Comparable<DeadLetterId> {
    public DeadLetterId {
        Invariant.check(
                generation >= 0 && sequence >= 0,
                "invalid dead letter id %d, %d",
                generation,
                sequence);
    }

    /** Orders the dead letters of a group by the time at which the messages were given up. */
    @Override
    public int compareTo(DeadLetterId other) {
        int byGeneration = Integer.compare(generation, other.generation);
        return byGeneration != 0 ? byGeneration : Long.compare(sequence, other.sequence);
    }
}
