package io.hadron.operations.pipeline;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The result of retrying parked instances.
 *
 * @param pipeline as namespace/name
 * @param retried the number of instances that run again
 * @param unfit instances that stay parked, because the newest revision does not fit them; only with
 *     parked and latest
 * @param unfitReason why the revision does not fit one of them; empty if it fits all
 */
public record RetryResult(
        String pipeline,
        long retried,
        @Absent @Nullable Long unfit,
        @Absent @Nullable String unfitReason) {}
