package io.hadron.ddl;

import io.hadron.core.model.Place;

/** A text is not YAML, uses a feature that is not allowed, or exceeds a limit. */
public final class YamlException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The kind of fault. Documents and settings explain it in their own words. */
    public enum Reason {
        SYNTAX,
        ALIAS,
        ANCHOR,
        TAG,
        COMPLEX_KEY,
        TOO_DEEP,
        TOO_MANY_VALUES,
        TEXT_TOO_LONG
    }

    private final Reason reason;
    private final transient Place place;

    YamlException(Reason reason, Place place, String message) {
        super(message, null, false, false);
        this.reason = reason;
        this.place = place;
    }

    public Reason reason() {
        return reason;
    }

    public Place place() {
        return place;
    }
}
