package io.hadron.core.pipeline.model;

import java.util.List;

/** The state of a child, as its caller learns it. Stored by position. */
public enum CallVerdict {
    /** The child has not ended. This answers a reminder. */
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
    UNCERTAIN;

    public static final List<CallVerdict> ALL = List.of(OPEN, DONE, FAILED, UNKNOWN, UNCERTAIN);
}
