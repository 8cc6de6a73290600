package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import io.hadron.operations.StoredTexts;
import io.hadron.operations.StoredTexts.StepCause;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One line of the timeline of an instance.
 *
 * @param at when it happened
 * @param kind what happened. INTERRUPTED is an attempt that the broker has ended, and does not
 *     count
 * @param stage empty = the whole instance
 * @param attempt from 1; 0 for a wait; for RERUN and ROUND, the number of the new run or round; for
 *     POSTPONED, the number of such answers so far
 * @param tookMs the duration of the attempt
 * @param who the worker, or the operator's client
 * @param text details, such as the reason of a failure
 * @param index of the item, from 0; null = the line is not about an item
 * @param cause only for a failure that a retry alone cannot mend
 */
public record InstanceStep(
        Instant at,
        @OneOf({
                    "DONE",
                    "FAILED",
                    "PARKED",
                    "RETRIED",
                    "CANCELLED",
                    "RERUN",
                    "DEAD_LETTERED",
                    "RECEIVED",
                    "GIVEN_UP",
                    "COMPENSATING",
                    "REVISED",
                    "INTERRUPTED",
                    "RESOLVED",
                    "REDRIVEN",
                    "POSTPONED",
                    "DROPPED",
                    "LATE_RESULT",
                    "ROUND",
                    "IGNORED"
                })
                String kind,
        String stage,
        int attempt,
        long tookMs,
        String who,
        String text,
        @Nullable Integer index,
        @Absent @Nullable StepCause cause) {

    static InstanceStep of(InstanceInfo.Step step) {
        return new InstanceStep(
                step.at(),
                step.kind(),
                step.stage(),
                step.attempt(),
                step.took().toMillis(),
                step.who(),
                step.text(),
                step.index(),
                StoredTexts.causeOf(step));
    }
}
