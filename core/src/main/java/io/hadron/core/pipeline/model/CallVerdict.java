package io.hadron.core.pipeline.model;

import java.util.List;

/** The state of a child, as its caller learns it. Stored by position. */
public enum CallVerdict {
    /** The child has not ended. */
    OPEN,
    DONE,
    /**
     * The child has ended otherwise, or could not start. Its work stands, unless {@link
     * KeyRenewals} name it.
     */
    FAILED,

    /** The child may have done its work, but no usable result exists. */
    UNKNOWN,
    /** As {@link #FAILED}, but one of its unfinished tasks may have had its effect. */
    UNCERTAIN,
    /** As {@link #OPEN}, but a stage of the child is parked. */
    PARKED,
    /** As {@link #OPEN}, but the child waits for a further child that is parked. */
    PARKED_BELOW;

    public static final List<CallVerdict> ALL =
            List.of(OPEN, DONE, FAILED, UNKNOWN, UNCERTAIN, PARKED, PARKED_BELOW);

    public boolean isOpen() {
        return this == OPEN || needsOperator();
    }

    public boolean needsOperator() {
        return this == PARKED || this == PARKED_BELOW;
    }
}
