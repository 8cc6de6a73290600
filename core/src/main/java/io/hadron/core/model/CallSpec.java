package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * Makes a stage an instance of another pipeline, its child.
 *
 * @param pipeline in the same namespace
 * @param with the output that the child gets as its event; null = the item, or else the caller's
 *     event
 */
public record CallSpec(ObjectName pipeline, StageSpec.@Nullable Dependency with) {}
