package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.EntryEnums;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.ListCodec;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of an instance for loops, calls, tenants and ends. It is never packed. Part of the
 * stored format.
 */
final class InstanceContext {
    /** The stored form of {@link #isOverdue}. Such an instance needs no {@link #begunMs}. */
    private static final long OVERDUE = Long.MAX_VALUE / 2;

    private static final int HEAP_BYTES = 120;
    private static final int LOOP_BYTES = 90;

    final List<LoopRounds> loops = new ArrayList<>(0);
    @Nullable CallAddress caller;

    /** The state of this open instance that its caller was last told. */
    CallVerdict told = CallVerdict.OPEN;

    /** See {@code StartContext.tenant}. */
    long tenant;

    /** The wall time from which the pipeline's {@code timeout} counts; 0 = it has none. */
    long begunMs;

    /**
     * The events that the instance has published about itself. Their ids follow from this count.
     */
    int reports;

    /** See {@code StartContext.renewals}. The keys of this instance follow from them. */
    KeyRenewals renewals = KeyRenewals.NONE;

    /** The renewals of the calls of finished rounds. Only an instance with a caller keeps them. */
    KeyRenewals pastRenewals = KeyRenewals.NONE;

    /** Tells whether a hold has kept a timer from cancelling the instance. */
    boolean isOverdue() {
        return begunMs == OVERDUE;
    }

    void markOverdue() {
        begunMs = OVERDUE;
    }

    /** Lets the {@code timeout} count from a wall time. The instance is no longer overdue. */
    void beginTimeout(long wallMs) {
        begunMs = Math.clamp(wallMs, 1, OVERDUE - 1);
    }

    int heapBytes() {
        return HEAP_BYTES
                + LOOP_BYTES * loops.size()
                + renewals.heapBytes()
                + pastRenewals.heapBytes();
    }

    @Nullable LoopRounds loop(int stage) {
        for (LoopRounds loop : loops) {
            if (loop.stage == stage) {
                return loop;
            }
        }
        return null;
    }

    void write(ByteWriter out, Consumer<PayloadRef> blobs) {
        PipelineLogCodec.numbers(out, tenant, begunMs, reports);
        out.writeFlag(caller != null);
        if (caller != null) {
            caller.write(out);
            renewals.write(out);
            pastRenewals.write(out);
            out.writeNumber(CallVerdict.ALL.indexOf(told));
        }
        ListCodec.write(
                out,
                loops,
                loop -> {
                    out.writeNumber(loop.stage);
                    blobs.accept(loop.again);
                    PipelineLogCodec.numbers(out, loop.round, loop.excused, loop.lastAttempt);
                });
    }

    static InstanceContext read(ByteReader in, Supplier<PayloadRef> blobs) {
        InstanceContext context = new InstanceContext();
        context.tenant = in.readNumber();
        context.begunMs = in.readNumber();
        context.reports = in.readInt();
        if (in.readFlag()) {
            context.caller = CallAddress.read(in);
            context.renewals = KeyRenewals.read(in);
            context.pastRenewals = KeyRenewals.read(in);
            context.told = EntryEnums.read(in, CallVerdict.ALL);
        }
        ListCodec.each(
                in,
                () -> {
                    LoopRounds loop = new LoopRounds(in.readInt(), blobs.get());
                    loop.round = in.readInt();
                    loop.excused = in.readInt();
                    loop.lastAttempt = in.readInt();
                    context.loops.add(loop);
                });
        return context;
    }

    /** A loop of an instance that has begun its second round. Part of the stored format. */
    static final class LoopRounds {
        /** The position of the stage with {@code repeat}. */
        int stage;

        int round = 1;

        /**
         * The rounds that do not count towards {@code max}, because an operator has allowed more.
         */
        int excused;

        /** The attempt that has ended the round before. Its worker may still ask for the answer. */
        int lastAttempt;

        /** The output that has started this round. */
        PayloadRef again;

        LoopRounds(int stage, PayloadRef again) {
            this.stage = stage;
            this.again = again;
        }
    }
}
