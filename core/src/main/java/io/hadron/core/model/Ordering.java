package io.hadron.core.model;

/** The order that a consumer group keeps while messages are redelivered. */
public enum Ordering {
    /** No order: a failing message does not delay other messages. */
    NONE("none"),

    /** Order per key: a failing message delays only messages with the same key. */
    KEY("key");

    private final String text;

    Ordering(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
