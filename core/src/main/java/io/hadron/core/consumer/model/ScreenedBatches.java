package io.hadron.core.consumer.model;

import java.util.List;

/**
 * The records that the driver has read for a plan, for {@code ConsumerMachine.screen}.
 *
 * @param records in offset order. For a redelivery they lie within the plan. Otherwise they are all
 *     records from the start of the plan up to {@code end}, which may lie beyond the plan
 * @param undecided whether the records belong to an open transaction
 * @param unmatched the records that are not for the group. New ones are not among the others
 */
public record ScreenedBatches(
        List<ScreenedRecord> records, long end, boolean undecided, OffsetRanges unmatched) {}
