package io.hadron.control.session;

import java.nio.ByteBuffer;

/**
 * Reference-counted bytes, usually in direct memory: a record batch from the network or from disk.
 * Starts with one reference. Retain and release are thread-safe. Only the owner may change the
 * bytes, and only before sharing them.
 */
public interface Payload {
    /**
     * The bytes, from position 0 to the limit. Each call returns a new view, which is valid while a
     * reference is held.
     */
    ByteBuffer bytes();

    /** Length in bytes. */
    int size();

    /** Adds a reference. */
    Payload retain();

    /** Releases one reference; the last release frees the memory. */
    void release();

    /** A view of a part of the bytes. It shares memory and reference count with this payload. */
    Payload slice(int start, int length);

    /**
     * Returns a part with a reference of its own. A small part may be a copy, so that it does not
     * keep all of the memory.
     */
    default Payload extract(int start, int length) {
        return slice(start, length).retain();
    }
}
