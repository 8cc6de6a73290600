package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/**
 * The part of a source's input that a partition has seen.
 *
 * @param origin of the offset before the end; 0 = a term below feature level 14
 */
public record SeenInputPrefix(long end, long origin) {
    public void write(ByteWriter out) {
        out.writeNumber(end);
        out.writeSigned(origin);
    }

    public static SeenInputPrefix read(ByteReader in) {
        return new SeenInputPrefix(in.readNumber(), in.readSigned());
    }
}
