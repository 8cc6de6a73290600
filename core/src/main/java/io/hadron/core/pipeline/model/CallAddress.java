package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/**
 * The task that has called an instance.
 *
 * @param pipeline the caller, without its namespace
 * @param item see {@link PipelineEntry.Ref}
 * @param id tells this call from all others, also from a retry of the same task
 */
public record CallAddress(
        String pipeline, int partition, long offset, String stage, int item, long id) {
    public void write(ByteWriter out) {
        out.writeText(pipeline);
        PipelineLogCodec.numbers(out, partition, offset);
        out.writeText(stage);
        out.writeSigned(item);
        out.writeSigned(id);
    }

    public static CallAddress read(ByteReader in) {
        return new CallAddress(
                in.readText().intern(),
                in.readInt(),
                in.readNumber(),
                in.readText().intern(),
                (int) in.readSigned(),
                in.readSigned());
    }
}
