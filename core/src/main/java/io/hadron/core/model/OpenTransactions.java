package io.hadron.core.model;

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

    public String text() {
        return text;
    }
}
