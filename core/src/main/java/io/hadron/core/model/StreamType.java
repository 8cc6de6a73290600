package io.hadron.core.model;

import java.util.Arrays;
import java.util.Optional;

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

    /** Finds a type by the {@code type} field of a document. The spelling must match exactly. */
    public static Optional<StreamType> of(String text) {
        return Arrays.stream(values()).filter(type -> type.text.equals(text)).findFirst();
    }

    /** Returns the name used in documents. */
    public String text() {
        return text;
    }
}
