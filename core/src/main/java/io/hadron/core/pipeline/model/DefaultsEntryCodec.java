package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/** The bytes of each {@link PipelineEntry.OfDefaults}. See {@link PipelineLogCodec}. */
final class DefaultsEntryCodec {
    static final int BEGUN = 100;
    static final int PAUSE_TIMED = 101;
    static final int AGED = 102;
    static final int HOLD_CHANGED = 103;

    private DefaultsEntryCodec() {}

    static void write(ByteWriter out, PipelineEntry.OfDefaults entry) {
        switch (entry) {
            case PipelineEntry.SafeDefaultsBegun e ->
                    PipelineLogCodec.numbers(out, BEGUN, e.atMs());
            case PipelineEntry.PauseTimed e ->
                    PipelineLogCodec.numbers(out, PAUSE_TIMED, e.pipeline().value(), e.atMs());
            case PipelineEntry.HistoryAged e ->
                    PipelineLogCodec.numbers(out, AGED, e.pipeline().value(), e.endedByMs());
            case PipelineEntry.HoldChanged e ->
                    PipelineLogCodec.numbers(
                            out,
                            HOLD_CHANGED,
                            e.pipeline().value(),
                            e.atMs(),
                            e.held() ? 1 : 0,
                            e.lossId());
        }
    }

    static PipelineEntry read(ByteReader in, int type) {
        return switch (type) {
            case BEGUN -> new PipelineEntry.SafeDefaultsBegun(in.readNumber());
            case PAUSE_TIMED -> new PipelineEntry.PauseTimed(in.readObject(), in.readNumber());
            case AGED -> new PipelineEntry.HistoryAged(in.readObject(), in.readNumber());
            case HOLD_CHANGED ->
                    new PipelineEntry.HoldChanged(
                            in.readObject(), in.readNumber(), in.readFlag(), in.readNumber());
            default -> throw new IllegalArgumentException("not an entry of level 20: " + type);
        };
    }
}
