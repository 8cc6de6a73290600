package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * Lets the tenants of a pipeline take turns.
 *
 * @param header names the tenant of an event; null = the key does
 * @param maxParallel running instances of one tenant, for each partition of the input
 */
public record TenantSpec(@Nullable String header, int maxParallel) {
    public TenantSpec {
        Range.check("maxParallel", maxParallel, 1, PipelineSpec.MAX_PARALLEL);
    }
}
