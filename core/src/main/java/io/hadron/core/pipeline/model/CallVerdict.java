package io.hadron.core.pipeline.model;

import java.util.List;

/** What a caller learns of its child. Stored by position. */
public enum CallVerdict {
    /** The child has not ended. This answers a reminder. */
    OPEN,
    DONE,
    /** The child has ended otherwise, or could not start. Its finished work stands. */
    FAILED,
    /**
     * As {@link #FAILED}, but a compensation has begun, so another child needs new idempotency
     * keys.
     */
    UNDONE,
    /** The child may have done its work, but no usable result exists. */
    UNKNOWN,
    /** As {@link #FAILED}, but one of its unfinished tasks may have had its effect. */
    UNCERTAIN;

    public static final List<CallVerdict> ALL =
            List.of(OPEN, DONE, FAILED, UNDONE, UNKNOWN, UNCERTAIN);
}
