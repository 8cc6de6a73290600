package io.hadron.operations.decode;

import java.io.IOException;

/** One parsed schema. Thread-safe. */
interface ValueFormat {
    int MOST_DEPTH = 100;
    int MOST_NAME_CHARS = 500;

    String name();

    /** Writes the bytes after the schema's id as one JSON value. */
    void write(byte[] payload, BoundedJson out) throws IOException;

    /** The libraries copy the name of a scope into the name of each of its members. */
    static void checkName(int chars) throws Undecodable {
        if (chars > MOST_NAME_CHARS) {
            throw new Undecodable(
                    "a name in the schema has more than " + MOST_NAME_CHARS + " characters");
        }
    }

    static void checkDepth(int depth) throws Undecodable {
        if (depth > MOST_DEPTH) {
            throw new Undecodable("it is nested more than " + MOST_DEPTH + " levels deep");
        }
    }
}
