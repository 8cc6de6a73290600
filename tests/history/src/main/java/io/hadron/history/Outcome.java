package io.hadron.history;

/** The result of an operation, as its client knows it. */
public enum Outcome {
    /** The operation took effect. */
    OK,
    /** The operation did not take effect and never will. */
    FAIL,
    /** Unknown: the operation may have taken effect, or may still do so. */
    INFO
}
