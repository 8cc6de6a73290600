package io.hadron.core.pipeline.model;

import static io.hadron.core.pipeline.model.PipelineLogCodec.numbers;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.ObjectId;

/** The bytes of an {@link EventRoutingEntry}. See {@link PipelineLogCodec}. */
public final class EventEntryCodec {
    private EventEntryCodec() {}

    static boolean has(int type) {
        return (type >= 40 && type <= 47) || type == 60 || type == 61;
    }

    public static void write(ByteWriter out, EventRoutingEntry entry) {
        long id = entry.pipeline().value();
        switch (entry) {
            case EventRoutingEntry.Forwarded e -> {
                numbers(out, 40, id, e.source() + 1L);
                PipelineLogCodec.write(out, e.received());
            }
            case EventRoutingEntry.Withdrawn e -> {
                numbers(out, 41, id, e.offset());
                out.writeSigned(e.mark());
                numbers(out, e.dueMs(), e.atMs());
                out.writeText(e.text());
            }
            case EventRoutingEntry.WithdrawalDue e -> numbers(out, 42, id, e.offset());
            case EventRoutingEntry.Offered e -> {
                numbers(out, 43, id, e.offset());
                out.writeSigned(e.keyHash());
                out.writeNumber(e.untilMs());
                out.writeFlag(e.listed());
            }
            case EventRoutingEntry.Claimed e -> {
                numbers(out, 44, id);
                ListCodec.write(out, e.offsets(), out::writeNumber);
            }
            case EventRoutingEntry.OffersClosed e -> numbers(out, 45, id, e.below());
            case EventRoutingEntry.OffersPassed e -> {
                numbers(out, 46, id, e.source());
                e.position().write(out);
            }
            case EventRoutingEntry.OffersSeen e -> {
                numbers(out, 60, id, e.source());
                e.sight().write(out);
            }
            case EventRoutingEntry.Handed e -> {
                numbers(out, 61, id, e.taker());
                e.position().write(out);
            }
            case EventRoutingEntry.StrayNoted e -> {
                numbers(out, 47, id);
                e.stray().write(out);
            }
        }
    }

    static EventRoutingEntry read(ByteReader in, int type) {
        ObjectId id = in.readObject();
        return switch (type) {
            case 40 -> forwarded(in);
            case 41 ->
                    new EventRoutingEntry.Withdrawn(
                            id,
                            in.readNumber(),
                            in.readSigned(),
                            in.readNumber(),
                            in.readNumber(),
                            in.readText());
            case 42 -> new EventRoutingEntry.WithdrawalDue(id, in.readNumber());
            case 43 ->
                    new EventRoutingEntry.Offered(
                            id, in.readNumber(), in.readSigned(), in.readNumber(), in.readFlag());
            case 44 -> new EventRoutingEntry.Claimed(id, ListCodec.read(in, in::readNumber));
            case 45 -> new EventRoutingEntry.OffersClosed(id, in.readNumber());
            case 46 ->
                    new EventRoutingEntry.OffersPassed(
                            id, in.readInt(), EventOfferPosition.read(in));
            case 47 -> new EventRoutingEntry.StrayNoted(id, StrayEventReport.read(in));
            case 60 -> new EventRoutingEntry.OffersSeen(id, in.readInt(), SeenInputPrefix.read(in));
            case 61 -> new EventRoutingEntry.Handed(id, in.readInt(), EventOfferPosition.read(in));
            default -> throw new MalformedConsumerDataException("unknown entry of events: " + type);
        };
    }

    private static EventRoutingEntry forwarded(ByteReader in) {
        int source = in.readInt() - 1;
        if (PipelineLogCodec.read(in) instanceof PipelineEntry.Received received) {
            return new EventRoutingEntry.Forwarded(received, source);
        }
        throw new MalformedConsumerDataException("a forwarded entry without an event");
    }
}
