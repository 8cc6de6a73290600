package io.hadron.operations.decode;

import java.io.IOException;

/** One parsed schema. Thread-safe. */
interface ValueFormat {
    int MOST_DEPTH = 100;

    String name();

    /** Writes the bytes after the schema's id as one JSON value. */
    void write(byte[] payload, BoundedJson out) throws IOException;

    static void checkDepth(int depth) throws Undecodable {
        if (depth > MOST_DEPTH) {
            throw new Undecodable("it is nested more than " + MOST_DEPTH + " levels deep");
        }
    }
}
