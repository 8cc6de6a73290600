package io.hadron.core.rows;

/** Takes the changes of a checkpoint. They must become durable together with its snapshot. */
public interface RowWriter {
    void put(byte[] key, byte[] value);

    void delete(byte[] key);

    /** Deletes the keys from one key up to, but without, another. */
    void deleteRange(byte[] from, byte[] to);
}
