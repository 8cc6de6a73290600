package io.hadron.core.pipeline.decide;

import io.hadron.core.pipeline.model.PipelineEntry;
import java.nio.ByteBuffer;
import java.util.List;

/** The definite result of a task. */
public sealed interface DefiniteTaskResult {
    /** The outputs, with one buffer for each piece. See {@link PipelineEntry.Produced}. */
    record Done(int absent, List<PipelineEntry.Piece> pieces, List<ByteBuffer> bytes)
            implements DefiniteTaskResult {}

    /** The task had no effect, and is given up. */
    record Rejected(String reason) implements DefiniteTaskResult {}
}
