package io.hadron.outbox;

import java.util.Locale;

/** The roles of the table's columns. The name of a role is also its setting. */
enum Part {
    ID("id"),
    KEY("key"),
    TYPE("type"),
    SUBJECT("subject"),
    DATA("data"),
    STREAM("stream"),
    CREATED("created_at"),
    PUBLISHED("published_at"),
    ERROR("error"),
    /** No column gets this role by its name. */
    ORDER("");

    private final String defaultColumn;

    Part(String defaultColumn) {
        this.defaultColumn = defaultColumn;
    }

    String defaultColumn() {
        return defaultColumn;
    }

    String setting() {
        return name().toLowerCase(Locale.ROOT);
    }
}
