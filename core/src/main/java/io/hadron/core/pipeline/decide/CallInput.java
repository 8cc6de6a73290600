package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.NoticeBody;
import java.nio.ByteBuffer;
import java.util.List;

/** The inputs of calls and notices. An input that comes from a record may be repeated. */
public sealed interface CallInput extends PipelineInput.OfCalls {
    ObjectId pipeline();

    /** The oldest notice has become this record for a partition. */
    record Send(ObjectId pipeline, TargetPartition target, QualifiedName stream, ByteBuffer record)
            implements CallInput {}

    /** The oldest notice has no receiver. */
    record Drop(ObjectId pipeline) implements CallInput {}

    /**
     * A child has answered, or the leader answers for one that it cannot call.
     *
     * @param callee the pipeline of the child
     * @param offset of the child; -1 = there is none
     * @param records those of all results, in order
     */
    record Answer(
            ObjectId pipeline,
            NoticeBody.Answer answer,
            String callee,
            int partition,
            long offset,
            List<ByteBuffer> records)
            implements CallInput {}

    /**
     * A caller cancels its child.
     *
     * @param inOrder the head has passed the call, so an unknown child will not start
     */
    record Cancel(ObjectId pipeline, CallAddress caller, boolean compensate, boolean inOrder)
            implements CallInput {}

    /** See {@code CallEntry.Reminded}. The instance must exist. */
    record Remind(ObjectId pipeline, long offset, String callee) implements CallInput {}

    /**
     * An open instance tells its caller that it goes on, since a cancellation may be lost. The
     * instance must exist.
     */
    record Report(ObjectId pipeline, long offset) implements CallInput {}

    /** See {@code CallEntry.CalleeSeen}. */
    record SeeCallee(ObjectId pipeline, String callee, long mark) implements CallInput {}
}
