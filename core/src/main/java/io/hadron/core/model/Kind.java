package io.hadron.core.model;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kinds of objects in DDL, named as in documents. */
public enum Kind {
    NAMESPACE("Namespace", true),
    STREAM("Stream", true),
    GROUP("Group", true),
    PIPELINE("Pipeline", true),
    USER("User", false),
    TOKEN("Token", false);

    private final String text;
    private final boolean available;

    Kind(String text, boolean available) {
        this.text = text;
        this.available = available;
    }

    /** Finds a kind by the {@code kind} field of a document. The spelling must match exactly. */
    public static Optional<Kind> of(String text) {
        return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
    }

    /** Returns the kinds that this version supports. */
    public static List<Kind> availableKinds() {
        return Arrays.stream(values()).filter(Kind::available).toList();
    }

    /** Returns the name used in documents. */
    public String text() {
        return text;
    }

    /** Whether this version supports the kind. Documents of other kinds are refused. */
    public boolean available() {
        return available;
    }

    @Override
    public String toString() {
        return text;
    }
}
