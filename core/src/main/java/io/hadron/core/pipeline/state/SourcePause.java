package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/**
 * The pause of a copied pipeline's original. Part of the stored format, in a byte that readers
 * below feature level 20 take for a flag.
 */
enum SourcePause {
    RUNNING,
    PAUSED,
    /** The original waits for its first resume after a loss, so its copy lacks events too. */
    HELD;

    static SourcePause of(PartitionPipeline pipeline) {
        PipelineMirrorState copy = pipeline.following;
        if (pipeline.clock.isHeld() || (copy != null && copy.isSourceHeld())) {
            return HELD;
        }
        // The copy of an empty copy must not run its whole input either.
        return pipeline.paused || (copy != null && !copy.complete) ? PAUSED : RUNNING;
    }

    static SourcePause read(ByteReader in) {
        return switch (in.readByte()) {
            case 0 -> RUNNING;
            case 2 -> HELD;
            default -> PAUSED;
        };
    }

    void write(ByteWriter out) {
        out.writeByte(
                switch (this) {
                    case RUNNING -> 0;
                    case PAUSED -> 1;
                    case HELD -> 2;
                });
    }
}
