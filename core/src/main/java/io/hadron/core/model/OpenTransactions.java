package io.hadron.core.model;

import java.util.Arrays;
import java.util.Optional;

/** How a consumer group treats records of an open transaction. */
public enum OpenTransactions {
    /**
     * Continues with later records. The skipped records are delivered when their transaction
     * commits.
     */
    SKIP("skip"),

    /** Waits at the first record of the open transaction. */
    WAIT("wait");

    private final String text;

    OpenTransactions(String text) {
        this.text = text;
    }

    public static Optional<OpenTransactions> of(String text) {
        return Arrays.stream(values()).filter(value -> value.text.equals(text)).findFirst();
    }

    public String text() {
        return text;
    }
}
