package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The name of an object in a namespace: 1-100 characters of {@code a-z A-Z 0-9 - _ .}, or an {@link
 * Owned} name. The name of a stream may have 249 characters.
 */
public record ObjectName(String value) implements Comparable<ObjectName> {
    public ObjectName {
        if (!Owned.isOwned(value)) {
            check(value, Names.streamProblem(value));
        }
    }

    /** Returns a name that a user may choose, or put into a document. */
    public static ObjectName plain(String value) {
        check(value, Names.objectProblem(value));
        return new ObjectName(value);
    }

    /** Returns a name that a user may choose for a stream. */
    public static ObjectName ofStream(String value) {
        check(value, Names.streamProblem(value));
        return new ObjectName(value);
    }

    public boolean isOwned() {
        return value.indexOf('~') >= 0;
    }

    private static void check(String value, @Nullable String problem) {
        if (problem != null) {
            throw new IllegalArgumentException("name " + Names.quoted(value) + ": " + problem);
        }
    }

    @Override
    public int compareTo(ObjectName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
