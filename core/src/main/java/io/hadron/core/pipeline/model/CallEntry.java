package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.PipelineEntry.Piece;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entries of calls and of the events about ends, from feature level 19 on. */
public sealed interface CallEntry extends PipelineEntry.OfCalls {
    int NOTICE_SENT = 90;
    int ANSWERED = 91;
    int RECALLED = 92;
    int REMINDED = 93;
    int CALLEE_SEEN = 94;
    int DISOWNED = 95;

    ObjectId pipeline();

    /**
     * The oldest notice has become an output, whose record follows.
     *
     * @param target null = the notice is dropped, because nobody needs it any more
     */
    record NoticeSent(ObjectId pipeline, @Nullable TargetPartition target, String stream, int size)
            implements CallEntry {}

    /**
     * A call has got an answer. Its outputs are as in {@link PipelineEntry.Produced}.
     *
     * @param offset of the child; -1 = there is none
     */
    record Answered(
            Ref ref,
            long atMs,
            CallVerdict verdict,
            int partition,
            long offset,
            String reason,
            int absent,
            List<Piece> pieces,
            KeyRenewals renewals)
            implements CallEntry {
        @Override
        public ObjectId pipeline() {
            return ref.pipeline();
        }
    }

    /**
     * A caller needs the state of its child: it is cancelled and the child is not open, or its
     * cancellation may be lost.
     */
    record Recalled(ObjectId pipeline, CallAddress caller) implements CallEntry {}

    /**
     * An instance repeats its open calls of one pipeline, since a call or its answer may be lost.
     */
    record Reminded(ObjectId pipeline, long offset, String callee) implements CallEntry {}

    /**
     * The open calls of a pipeline have survived all losses that the mark stands for.
     *
     * @param callee {@link #CALLERS} for the calls that this pipeline has got
     */
    record CalleeSeen(ObjectId pipeline, String callee, long mark) implements CallEntry {
        public static final String CALLERS = "";
    }

    /**
     * A child goes on although nobody waits for it, and is cancelled again.
     *
     * @param partition of the child's input
     */
    record Disowned(ObjectId pipeline, CallAddress caller, String callee, int partition)
            implements CallEntry {}

    static void write(ByteWriter out, CallEntry entry) {
        long id = entry.pipeline().value();
        switch (entry) {
            case NoticeSent e -> {
                PipelineLogCodec.numbers(out, NOTICE_SENT, id);
                out.writeTarget(e.target());
                out.writeText(e.stream());
                out.writeNumber(e.size());
            }
            case Answered e -> {
                PipelineLogCodec.write(out, ANSWERED, e.ref(), e.atMs());
                PipelineLogCodec.numbers(
                        out, CallVerdict.ALL.indexOf(e.verdict()), e.partition(), e.offset() + 1);
                out.writeText(e.reason());
                out.writeNumber(e.absent());
                WorkflowEntryCodec.writePieces(out, e.pieces());
                e.renewals().write(out);
            }
            case Recalled e -> {
                PipelineLogCodec.numbers(out, RECALLED, id);
                e.caller().write(out);
            }
            case Reminded e -> {
                PipelineLogCodec.numbers(out, REMINDED, id, e.offset());
                out.writeText(e.callee());
            }
            case CalleeSeen e -> {
                PipelineLogCodec.numbers(out, CALLEE_SEEN, id);
                out.writeText(e.callee());
                out.writeSigned(e.mark());
            }
            case Disowned e -> {
                PipelineLogCodec.numbers(out, DISOWNED, id);
                e.caller().write(out);
                out.writeText(e.callee());
                out.writeNumber(e.partition());
            }
        }
    }

    static CallEntry read(ByteReader in, int type, int item) {
        return switch (type) {
            case NOTICE_SENT ->
                    new NoticeSent(in.readObject(), in.readTarget(), in.readText(), in.readInt());
            case ANSWERED ->
                    new Answered(
                            PipelineLogCodec.ref(in, item),
                            in.readNumber(),
                            EntryEnums.read(in, CallVerdict.ALL),
                            in.readInt(),
                            in.readNumber() - 1,
                            in.readText(),
                            in.readInt(),
                            WorkflowEntryCodec.readPieces(in),
                            KeyRenewals.read(in));
            case RECALLED -> new Recalled(in.readObject(), CallAddress.read(in));
            case REMINDED -> new Reminded(in.readObject(), in.readNumber(), in.readText());
            case DISOWNED ->
                    new Disowned(
                            in.readObject(), CallAddress.read(in), in.readText(), in.readInt());
            default -> new CalleeSeen(in.readObject(), in.readText(), in.readSigned());
        };
    }
}
