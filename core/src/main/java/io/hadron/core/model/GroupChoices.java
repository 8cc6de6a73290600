package io.hadron.core.model;

/**
 * The choices in the document of a group that the other values of its spec do not show. Stored from
 * {@link FeatureLevel#SAFE_DEFAULTS} on.
 *
 * @param unordered it has {@code ordering: none}, which also holds on a compacted stream
 * @param usualMaxDeliveries it has the default value of {@code maxDeliveries}, and no dead-letter
 *     stream
 * @param noLetters it has {@code deadLetter: none}, so messages that are given up are dropped
 */
public record GroupChoices(boolean unordered, boolean usualMaxDeliveries, boolean noLetters) {
    public static final GroupChoices NONE = new GroupChoices(false, false, false);
}
