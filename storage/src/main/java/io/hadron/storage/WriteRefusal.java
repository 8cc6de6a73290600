package io.hadron.storage;

/**
 * The reason why a write was refused as a whole.
 *
 * @param group the control group of the faulty operation
 */
public record WriteRefusal(Reason reason, long group, String detail) {

    /** The rules that a write can break. */
    public enum Reason {
        /** An append does not start at the end of the log. */
        NOT_CONTIGUOUS,
        /**
         * The bytes are not a record batch of version 2, or its header differs from the operation.
         */
        BAD_BATCH,
        /** A batch, key or value exceeds its limit. */
        TOO_LARGE,
        /**
         * A truncation below the low mark, or after an append in the same write; a replacement of
         * anything but whole batches.
         */
        BAD_CUT
    }
}
