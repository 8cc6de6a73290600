package io.hadron.operations.pipeline;

import io.hadron.operations.OneOf;
import org.jspecify.annotations.Nullable;

/**
 * The result of resolving a parked stage.
 *
 * @param pipeline as namespace/name
 * @param id the instance
 * @param stage the resolved stage
 * @param index the resolved item; null = the stage has no items
 * @param resolved the outcome that was given
 * @param alreadyApplied whether the stage was resolved before, so that the first outcome stands
 */
public record ResolveResult(
        String pipeline,
        String id,
        String stage,
        @Nullable Integer index,
        @OneOf({"done", "rejected"}) String resolved,
        boolean alreadyApplied) {}
