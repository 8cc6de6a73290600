package io.hadron.core.model;

/**
 * The name of an object in a namespace: 1-100 characters of {@code a-z A-Z 0-9 - _ .}, or an {@link
 * Owned} name.
 */
public record ObjectName(String value) implements Comparable<ObjectName> {
    public ObjectName {
        if (!Owned.isOwned(value)) {
            check(value);
        }
    }

    /** Returns a name that a user may choose, or put into a document. */
    public static ObjectName plain(String value) {
        check(value);
        return new ObjectName(value);
    }

    public boolean isOwned() {
        return value.indexOf('~') >= 0;
    }

    private static void check(String value) {
        String problem = Names.objectProblem(value);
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
