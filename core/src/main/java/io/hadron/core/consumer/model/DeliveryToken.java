package io.hadron.core.consumer.model;

import io.hadron.core.machine.Invariant;

/**
 * The identity of a delivery. A settlement gets the result {@code STALE_DELIVERY} if its token is
 * from an earlier term or group epoch, or if the delivery has ended.
 *
 * @param term the term of the consumer controller that made the delivery
 * @param epoch the group's epoch; every seek starts a new epoch
 * @param number the delivery's number within the group; never reused
 */
public record DeliveryToken(long term, long epoch, long number) {

    public DeliveryToken {
        Invariant.check(
                term >= 0 && epoch >= 1 && number >= 1,
                "invalid delivery token with epoch %d and number %d",
                epoch,
                number);
    }
}
