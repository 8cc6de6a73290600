package io.hadron.core.consumer.model;

/**
 * The reason why offsets were finished without a consumer. The codes are stored and must not
 * change.
 */
public enum SkipCause {
    /** Retention deleted the records before they were finished. */
    TRIMMED(1),
    /** The offsets have no record for consumers. */
    NO_RECORD(2),
    /** Key compaction removed the records while they waited. */
    REPLACED(3);

    private final int code;

    SkipCause(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }
}
