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
public record OfferPosition(long passed, List<Long> taken) {
    public static final OfferPosition START = new OfferPosition(0, List.of());

    public OfferPosition {
        taken = List.copyOf(taken);
    }

    public void write(ByteWriter out) {
        out.writeNumber(passed);
        Lists.write(out, taken, out::writeNumber);
    }

    public static OfferPosition read(ByteReader in) {
        return new OfferPosition(in.readNumber(), Lists.read(in, in::readNumber));
    }
}
