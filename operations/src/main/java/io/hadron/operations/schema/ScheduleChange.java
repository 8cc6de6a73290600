package io.hadron.operations.schema;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * A schedule after an order to pause or to resume it.
 *
 * @param status its state after the order
 * @param changed false if it was in that state already
 */
public record ScheduleChange(
        @JsonUnwrapped StoredObject object, ZonedScheduleStatus status, boolean changed) {}
