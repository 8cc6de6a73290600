package io.hadron.operations.pipeline;

import io.hadron.operations.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of cancelling instances.
 *
 * @param pipeline as namespace/name
 * @param cancelled the number of instances that have ended, or begun to compensate
 * @param instances the ids of up to 1,000 of them; only if a key chose them
 */
public record CancelResult(
        String pipeline, long cancelled, @Absent @Nullable List<String> instances) {}
