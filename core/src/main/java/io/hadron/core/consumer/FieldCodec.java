package io.hadron.core.consumer;

import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/** The stored form of fields that both entries and snapshots have. */
final class FieldCodec {
    private FieldCodec() {}

    static void writeRanges(ByteWriter out, OffsetRanges ranges) {
        out.writeNumber(ranges.size());
        long end = 0;
        for (int i = 0; i < ranges.size(); i++) {
            out.writeNumber(ranges.from(i) - end);
            end = ranges.to(i);
            out.writeNumber(end - ranges.from(i));
        }
    }

    static OffsetRanges readRanges(ByteReader in) {
        int count = in.readCount(2);
        OffsetRanges.Builder ranges = OffsetRanges.builder();
        long end = 0;
        for (int i = 0; i < count; i++) {
            long from = end + in.readNumber();
            end = from + in.readNumber();
            ranges.add(from, end);
        }
        return ranges.build();
    }

    static void writeId(ByteWriter out, DeadLetterId id) {
        out.writeNumber(id.generation());
        out.writeNumber(id.sequence());
    }

    static DeadLetterId readId(ByteReader in) {
        return new DeadLetterId(in.readInt(), in.readNumber());
    }
}
