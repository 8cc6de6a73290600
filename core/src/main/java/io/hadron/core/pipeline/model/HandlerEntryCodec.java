package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/** The bytes of each {@link PipelineEntry.OfHandlers}. See {@link PipelineLogCodec}. */
final class HandlerEntryCodec {
    static final int BEGUN = 83;
    static final int POSTPONED = 84;
    static final int DROPPED = 85;
    static final int EXPIRED = 86;

    private HandlerEntryCodec() {}

    static void write(ByteWriter out, PipelineEntry.OfHandlers entry) {
        switch (entry) {
            case PipelineEntry.HandlerRulesBegun _ -> out.writeNumber(BEGUN);
            case PipelineEntry.Postponed e -> {
                PipelineLogCodec.write(out, POSTPONED, e.ref(), e.atMs());
                out.writeNumber(e.tookMs());
                out.writeText(e.reason());
                out.writeNumber(e.dueMs());
                out.writeFlag(e.sole());
            }
            case PipelineEntry.HistoryExpired e ->
                    PipelineLogCodec.numbers(out, EXPIRED, e.pipeline().value(), e.kept());
            case PipelineEntry.OutputsDropped e -> {
                PipelineLogCodec.write(out, DROPPED, e.ref(), e.atMs());
                out.writeText(e.names());
            }
        }
    }

    static PipelineEntry readPostponed(ByteReader in, int item) {
        return new PipelineEntry.Postponed(
                PipelineLogCodec.ref(in, item),
                in.readNumber(),
                in.readNumber(),
                in.readText(),
                in.readNumber(),
                in.readFlag());
    }

    static PipelineEntry readDropped(ByteReader in, int item) {
        return new PipelineEntry.OutputsDropped(
                PipelineLogCodec.ref(in, item), in.readNumber(), in.readText());
    }
}
