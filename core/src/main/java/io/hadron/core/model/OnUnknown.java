package io.hadron.core.model;

/** The fate of a stage whose last attempt has an unknown outcome. */
public enum OnUnknown {
    /** The document does not say, so the rules of the feature level decide. */
    DEFAULT,
    /** The stage waits for a late result or an operator. */
    PARK,
    /** The stage fails. Stored from {@link FeatureLevel#SAFE_DEFAULTS} on. */
    FAIL
}
