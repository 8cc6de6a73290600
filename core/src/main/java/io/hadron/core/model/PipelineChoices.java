package io.hadron.core.model;

/**
 * The choices in the document of a pipeline that the other values of its spec do not show. Stored
 * from {@link FeatureLevel#SAFE_DEFAULTS} on.
 *
 * @param unordered it has {@code ordering: none}, which also holds on a compacted input
 * @param omitsStart it has no {@code start}. The planner supplies one, which an export must not
 *     carry to an input that has records
 */
public record PipelineChoices(boolean unordered, boolean omitsStart) {
    public static final PipelineChoices NONE = new PipelineChoices(false, false);
}
