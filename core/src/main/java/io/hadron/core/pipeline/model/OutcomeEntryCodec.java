package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.PipelineEntry.EventId;
import io.hadron.core.pipeline.model.PipelineEntry.Extended;
import io.hadron.core.pipeline.model.PipelineEntry.Identified;
import io.hadron.core.pipeline.model.PipelineEntry.IdsForgotten;
import io.hadron.core.pipeline.model.PipelineEntry.Marked;
import io.hadron.core.pipeline.model.PipelineEntry.Reopened;
import io.hadron.core.pipeline.model.PipelineEntry.Safeguarded;

/** The bytes of each {@link PipelineEntry.OutcomeEntry}. See {@link PipelineLogCodec}. */
final class OutcomeEntryCodec {
    private OutcomeEntryCodec() {}

    static void write(ByteWriter out, PipelineEntry.OutcomeEntry entry) {
        switch (entry) {
            case Safeguarded _ -> out.writeNumber(27);
            case Marked e -> {
                PipelineLogCodec.write(out, 28, e.ref(), e.atMs());
                out.writeNumber(EntryEnums.FACTS.indexOf(e.fact()));
            }
            case Extended e -> PipelineLogCodec.write(out, 29, e.ref(), e.seconds());
            case Reopened e -> {
                PipelineLogCodec.write(out, 30, e.ref(), e.atMs());
                out.writeText(e.operator());
            }
            case IdsForgotten e ->
                    PipelineLogCodec.numbers(out, 31, e.pipeline().value(), e.early() ? 1 : 0);
            case Identified e -> {
                PipelineLogCodec.numbers(out, 32, e.pipeline().value());
                ListCodec.write(
                        out,
                        e.ids(),
                        event -> {
                            out.writeNumber(event.offset());
                            out.writeSigned(event.id());
                        });
                out.writeFlag(e.last());
            }
        }
    }

    static PipelineEntry read(ByteReader in, int type, int item) {
        return switch (type) {
            case 27 -> new Safeguarded();
            case 28 ->
                    new Marked(
                            PipelineLogCodec.ref(in, item),
                            in.readNumber(),
                            EntryEnums.read(in, EntryEnums.FACTS));
            case 29 -> new Extended(PipelineLogCodec.ref(in, item), in.readInt());
            case 30 -> new Reopened(PipelineLogCodec.ref(in, item), in.readNumber(), in.readText());
            case 31 -> new IdsForgotten(in.readObject(), in.readFlag());
            case 32 ->
                    new Identified(
                            in.readObject(),
                            ListCodec.read(in, () -> new EventId(in.readNumber(), in.readSigned())),
                            in.readFlag());
            default -> throw new IllegalArgumentException("not an entry about outcomes: " + type);
        };
    }
}
