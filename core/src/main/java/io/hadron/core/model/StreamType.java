package io.hadron.core.model;

/** The types of streams. */
public enum StreamType {
    /** Stores every record that it gets. */
    STANDARD("Standard"),

    /** Has one partition, and stores one record for each id that producers assign. */
    OUT_TABLE("OutTable");

    private final String text;

    StreamType(String text) {
        this.text = text;
    }

    /** Returns the name used in documents. */
    public String text() {
        return text;
    }
}
