package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.util.List;

/**
 * How far a partition has come with the offers of a source.
 *
 * @param passed the offers below this offset are decided for good
 * @param taken the offsets of events that instances have, which the source may not know yet
 */
public record EventOfferPosition(long passed, List<Long> taken) {
    public static final EventOfferPosition START = new EventOfferPosition(0, List.of());

    public EventOfferPosition {
        taken = List.copyOf(taken);
    }

    public void write(ByteWriter out) {
        out.writeNumber(passed);
        ListCodec.write(out, taken, out::writeNumber);
    }

    public static EventOfferPosition read(ByteReader in) {
        return new EventOfferPosition(in.readNumber(), ListCodec.read(in, in::readNumber));
    }
}
