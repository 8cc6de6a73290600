package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * Takes the calls of a session in their order, and answers a repeated call as before. Shard thread
 * only.
 */
final class CopySession<T> {
    static final long IDLE_MS = 600_000;

    /** The pause between two searches for idle sessions. */
    static final long SWEEP_MS = 10_000;

    private final PipelineWriter writer;
    private long next;
    private long usedMs;
    private boolean failed;

    /**
     * A backup has a session for each pipeline and partition, and their last pages may not fit the
     * heap.
     */
    private SoftReference<T> last = new SoftReference<>(null);

    private @Nullable Reply<T> waiting;

    CopySession(PipelineWriter writer) {
        this.writer = writer;
        this.usedMs = writer.nowMs();
    }

    static Failure unknown(PipelineWriter writer) {
        return Failures.of(
                ErrorCode.UNKNOWN_CHANNEL,
                "the copy of a pipeline on "
                        + writer.partition.place()
                        + " has ended, and must begin again");
    }

    /** Returns true if the call is new. It must then get {@link #answer} or {@link #fail}. */
    boolean begin(long call, Reply<T> reply) {
        usedMs = writer.nowMs();
        T repeated = last.get();
        if (waiting != null) {
            reply.fail(
                    Failures.of(
                            ErrorCode.UNAVAILABLE,
                            "the previous call of the copy is still under way"));
        } else if (call == next || (failed && call == next + 1)) {
            next = call;
            failed = false;
            waiting = reply;
            last.clear();
            return true;
        } else if (call == next - 1 && repeated != null) {
            reply.answer(repeated);
        } else {
            reply.fail(unknown(writer));
        }
        return false;
    }

    void answer(T answer) {
        Reply<T> reply = waiting;
        waiting = null;
        if (reply != null) {
            next++;
            last = new SoftReference<>(answer);
            reply.answer(answer);
        }
    }

    /** A failed call has changed nothing, so the next one may repeat its number or go on. */
    void fail(Failure failure) {
        Reply<T> reply = waiting;
        waiting = null;
        if (reply != null) {
            failed = true;
            reply.fail(failure);
        }
    }

    void touch() {
        usedMs = writer.nowMs();
    }

    long idleMs() {
        return writer.nowMs() - usedMs;
    }
}
