package io.hadron.core.consumer.model;

import io.hadron.core.model.ObjectId;

/**
 * The offsets that the driver must read for a delivery to one member. Each group has at most one
 * open plan. A plan ends with {@code ConsumerMachine.deliver} or {@code ConsumerMachine.abandon}.
 * The driver reads {@code ranges} in ascending order, as many as its limit on bytes allows.
 *
 * @param id the number of the plan, unique within the machine
 * @param fresh whether this is a first delivery, which starts at the head; false for a redelivery
 * @param ranges the offsets; a single range if {@code fresh}
 */
public record DeliveryPlan(
        ObjectId group, long member, long id, boolean fresh, OffsetRanges ranges) {}
