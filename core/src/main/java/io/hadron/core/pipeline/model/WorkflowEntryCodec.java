package io.hadron.core.pipeline.model;

import static io.hadron.core.pipeline.model.PipelineLogCodec.numbers;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.pipeline.model.PipelineEntry.Admitted;
import io.hadron.core.pipeline.model.PipelineEntry.ClockSet;
import io.hadron.core.pipeline.model.PipelineEntry.Doubled;
import io.hadron.core.pipeline.model.PipelineEntry.Piece;
import io.hadron.core.pipeline.model.PipelineEntry.Produced;
import io.hadron.core.pipeline.model.PipelineEntry.Received;
import io.hadron.core.pipeline.model.PipelineEntry.Reread;
import io.hadron.core.pipeline.model.PipelineEntry.TimedOut;
import io.hadron.core.pipeline.model.PipelineEntry.Unclaimed;
import java.util.List;

/** The bytes of the entries that only workflows have. See {@link PipelineLogCodec}. */
final class WorkflowEntryCodec {
    /** A {@link PipelineEntry.Started} whose events have key checks. */
    static final int STARTED = 17;

    /** Stands with the number of an item before an entry about a stage. */
    static final int ITEM = 18;

    private WorkflowEntryCodec() {}

    static void write(ByteWriter out, PipelineEntry.OfWorkflow entry) {
        switch (entry) {
            case Produced e -> {
                PipelineLogCodec.write(out, 19, e.ref(), e.atMs());
                numbers(out, e.tookMs(), e.absent());
                writePieces(out, e.pieces());
            }
            case Received e -> {
                numbers(out, 20, e.pipeline().value(), e.atMs());
                PipelineLogCodec.writeEvent(out, e.event(), 0, true);
                out.writeText(e.type());
                out.writeNumber(e.below());
            }
            case Unclaimed e -> numbers(out, 21, e.pipeline().value());
            case TimedOut e ->
                    numbers(out, 22, e.pipeline().value(), e.offset(), e.dueMs(), e.atMs());
            case ClockSet e -> {
                numbers(out, 23, e.pipeline().value());
                out.writeSigned(e.wallAheadMs());
            }
            case Reread e -> numbers(out, 24, e.pipeline().value());
            case Admitted e -> numbers(out, 25, e.pipeline().value(), e.atMs());
            case Doubled e -> numbers(out, 26, e.pipeline().value(), e.offset());
        }
    }

    static PipelineEntry read(ByteReader in, int type, int item) {
        return switch (type) {
            case 19 ->
                    new Produced(
                            PipelineLogCodec.ref(in, item),
                            in.readNumber(),
                            in.readNumber(),
                            in.readInt(),
                            readPieces(in));
            case 20 ->
                    new Received(
                            in.readObject(),
                            in.readNumber(),
                            PipelineLogCodec.readEvent(in, 0, true),
                            in.readText(),
                            in.readNumber());
            case 21 -> new Unclaimed(in.readObject());
            case 22 ->
                    new TimedOut(
                            in.readObject(), in.readNumber(), in.readNumber(), in.readNumber());
            case 23 -> new ClockSet(in.readObject(), in.readSigned());
            case 24 -> new Reread(in.readObject());
            case 25 -> new Admitted(in.readObject(), in.readNumber());
            case 26 -> new Doubled(in.readObject(), in.readNumber());
            case 27, 28, 29, 30, 31, 32 -> OutcomeEntryCodec.read(in, type, item);
            default ->
                    throw new MalformedConsumerDataException("unknown entry of pipelines: " + type);
        };
    }

    static void writePieces(ByteWriter out, List<Piece> pieces) {
        ListCodec.write(
                out,
                pieces,
                piece -> {
                    out.writeNumber(piece.output());
                    out.writeTarget(piece.target());
                    out.writeNumber(piece.size());
                });
    }

    static List<Piece> readPieces(ByteReader in) {
        return ListCodec.read(in, () -> new Piece(in.readInt(), in.readTarget(), in.readInt()));
    }
}
