package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ConsumerEntry.DeadLetterFinished;
import io.hadron.core.consumer.model.ConsumerEntry.Delivered;
import io.hadron.core.consumer.model.ConsumerEntry.GivenUpMessages;
import io.hadron.core.consumer.model.ConsumerEntry.GroupDefined;
import io.hadron.core.consumer.model.ConsumerEntry.GroupRemoved;
import io.hadron.core.consumer.model.ConsumerEntry.OffsetsSkipped;
import io.hadron.core.consumer.model.ConsumerEntry.OffsetsTrimmed;
import io.hadron.core.consumer.model.ConsumerEntry.PauseChanged;
import io.hadron.core.consumer.model.ConsumerEntry.Returned;
import io.hadron.core.consumer.model.ConsumerEntry.ReturnedItem;
import io.hadron.core.consumer.model.ConsumerEntry.Seeked;
import io.hadron.core.consumer.model.ConsumerEntry.Settled;
import io.hadron.core.consumer.model.ConsumerEntry.SettledItem;
import io.hadron.core.consumer.model.ConsumerEntry.TermBegun;
import io.hadron.core.consumer.model.GroupProgress;
import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.TargetPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes log records: a version byte, then the entries, each with its type number and fields. Type
 * numbers and the meaning of fields must never change; a new kind of entry gets a new number.
 */
public final class ConsumerEntryCodec {

    private static final int VERSION = 1;

    private ConsumerEntryCodec() {}

    /** Encodes the entries as one log record, in order. */
    public static byte[] encode(List<ConsumerEntry> entries) {
        ByteWriter out = new ByteWriter();
        out.writeByte(VERSION);
        for (ConsumerEntry entry : entries) {
            write(entry, out);
        }
        return out.toBytes();
    }

    /**
     * Decodes the entries of a log record.
     *
     * @throws MalformedConsumerDataException if the record is damaged, or has an unknown version or
     *     entry type
     */
    public static List<ConsumerEntry> decode(ByteBuffer logRecord) {
        ByteReader in = new ByteReader(logRecord);
        try {
            if (in.readByte() != VERSION) {
                throw new MalformedConsumerDataException("log record has an unknown version");
            }
            List<ConsumerEntry> entries = new ArrayList<>();
            while (!in.atEnd()) {
                entries.add(read(in));
            }
            return entries;
        } catch (InvariantViolation e) {
            throw new MalformedConsumerDataException("log record is invalid: " + e.getMessage());
        } catch (MalformedConsumerDataException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new MalformedConsumerDataException("log record is invalid: " + e.getMessage());
        }
    }

    private static void write(ConsumerEntry entry, ByteWriter out) {
        switch (entry) {
            case TermBegun e -> {
                out.writeByte(1);
                out.writeNumber(e.term());
                out.writeNumber(e.atMs());
            }
            case GroupDefined e -> {
                boolean ordered = e.settings().byKey() != null;
                out.writeByte(ordered ? 18 : 2);
                out.writeNumber(e.group().value());
                out.writeNumber(e.revision());
                GroupSettingsCodec.write(e.settings(), ordered, out);
                out.writeNumber(e.startOffset());
            }
            case GroupRemoved e -> {
                out.writeByte(3);
                out.writeNumber(e.group().value());
            }
            case Delivered e -> {
                out.writeByte(4);
                write(e, out);
            }
            case ConsumerEntry.Buffered(Delivered e) -> {
                out.writeByte(17);
                write(e, out);
            }
            case Settled e -> write(e, out);
            case Returned e -> write(e, out);
            case GivenUpMessages e -> write(e, out);
            case DeadLetterFinished e -> {
                out.writeByte(8);
                out.writeNumber(e.group().value());
                FieldCodec.writeId(out, e.through());
                out.writeFlag(e.published());
            }
            case OffsetsSkipped e -> {
                out.writeByte(9);
                out.writeNumber(e.group().value());
                FieldCodec.writeRanges(out, e.ranges());
            }
            case OffsetsTrimmed e -> {
                out.writeByte(10);
                out.writeNumber(e.firstOffset());
            }
            case Seeked e -> {
                out.writeByte(11);
                out.writeNumber(e.group().value());
                out.writeNumber(e.epoch());
                out.writeNumber(e.offset());
            }
            case PauseChanged e -> {
                out.writeByte(12);
                out.writeNumber(e.group().value());
                out.writeFlag(e.paused());
            }
            case ConsumerEntry.Parked e -> {
                out.writeByte(13);
                out.writeNumber(e.group().value());
                FieldCodec.writeRanges(out, e.ranges());
            }
            case ConsumerEntry.Locked e -> {
                out.writeByte(14);
                out.writeNumber(e.group().value());
                out.writeNumber(e.transaction());
                out.writeNumber(e.number());
                FieldCodec.writeRanges(out, e.ranges());
            }
            case ConsumerEntry.Unlocked e -> {
                out.writeByte(15);
                out.writeNumber(e.transaction());
                out.writeByte(e.ending().code());
                out.writeNumber(e.atMs());
            }
            case ConsumerEntry.Screened e -> {
                out.writeByte(19);
                HeldBackCodec.write(e, out);
            }
            case ConsumerEntry.DelaysEnded e -> {
                out.writeByte(20);
                out.writeNumber(e.group().value());
                FieldCodec.writeRanges(out, e.ranges());
            }
            case ConsumerEntry.DelayCancelled e -> {
                out.writeByte(21);
                out.writeNumber(e.group().value());
                out.writeNumber(e.offset());
            }
            case ConsumerEntry.OffsetsReplaced e -> {
                out.writeByte(22);
                out.writeNumber(e.group().value());
                FieldCodec.writeRanges(out, e.ranges());
            }
            case ConsumerEntry.ProgressInstalled e -> {
                out.writeByte(23);
                out.writeNumber(e.group().value());
                out.writeNumber(e.progress().head());
                FieldCodec.writeRanges(out, e.progress().unfinished());
                FieldCodec.writeRanges(out, e.progress().cancelled());
            }
            case ConsumerEntry.LettersRenewed e -> {
                out.writeByte(24);
                out.writeNumber(e.group().value());
                out.writeNumber(e.generation());
            }
            case ConsumerEntry.TombstonesPassed e -> {
                out.writeByte(25);
                out.writeNumber(e.group().value());
                out.writeNumber(e.below());
                out.writeNumber(e.missed());
                out.writeNumber(e.unread());
            }
            case ConsumerEntry.Unmatched e -> {
                out.writeByte(26);
                out.writeNumber(e.group().value());
                FieldCodec.writeRanges(out, e.waiting());
                out.writeNumber(e.passed());
            }
            case ConsumerEntry.Reserved e -> {
                out.writeByte(27);
                out.writeNumber(e.group().value());
                out.writeNumber(e.end());
            }
            case ConsumerEntry.PauseExcused e -> {
                out.writeByte(28);
                out.writeNumber(e.group().value());
                out.writeNumber(e.lengthMs());
                out.writeNumber(e.atMs());
            }
            case ConsumerEntry.Unparked e -> {
                out.writeByte(16);
                out.writeNumber(e.group().value());
                FieldCodec.writeRanges(out, e.ranges());
            }
        }
    }

    private static ConsumerEntry read(ByteReader in) {
        int type = in.readByte();
        return switch (type) {
            case 1 -> new TermBegun(in.readNumber(), in.readNumber());
            case 2, 18 ->
                    new GroupDefined(
                            in.readObject(),
                            in.readNumber(),
                            GroupSettingsCodec.read(in, type == 18),
                            in.readNumber());
            case 3 -> new GroupRemoved(in.readObject());
            case 4 -> readDelivered(in);
            case 5 -> readSettled(in);
            case 6 -> readReturned(in);
            case 7 -> readDeadLettering(in);
            case 8 -> new DeadLetterFinished(in.readObject(), FieldCodec.readId(in), in.readFlag());
            case 9 -> new OffsetsSkipped(in.readObject(), FieldCodec.readRanges(in));
            case 10 -> new OffsetsTrimmed(in.readNumber());
            case 11 -> new Seeked(in.readObject(), in.readNumber(), in.readNumber());
            case 12 -> new PauseChanged(in.readObject(), in.readFlag());
            case 13 -> new ConsumerEntry.Parked(in.readObject(), FieldCodec.readRanges(in));
            case 14 ->
                    new ConsumerEntry.Locked(
                            in.readObject(),
                            in.readNumber(),
                            in.readNumber(),
                            FieldCodec.readRanges(in));
            case 15 ->
                    new ConsumerEntry.Unlocked(
                            in.readNumber(), Codes.ending(in.readByte()), in.readNumber());
            case 16 -> new ConsumerEntry.Unparked(in.readObject(), FieldCodec.readRanges(in));
            case 17 -> new ConsumerEntry.Buffered(readDelivered(in));
            case 19 -> HeldBackCodec.readScreened(in);
            case 20 -> new ConsumerEntry.DelaysEnded(in.readObject(), FieldCodec.readRanges(in));
            case 21 -> new ConsumerEntry.DelayCancelled(in.readObject(), in.readNumber());
            case 22 ->
                    new ConsumerEntry.OffsetsReplaced(in.readObject(), FieldCodec.readRanges(in));
            case 23 ->
                    new ConsumerEntry.ProgressInstalled(
                            in.readObject(),
                            new GroupProgress(
                                    in.readNumber(),
                                    FieldCodec.readRanges(in),
                                    FieldCodec.readRanges(in)));
            case 24 -> new ConsumerEntry.LettersRenewed(in.readObject(), in.readInt());
            case 25 ->
                    new ConsumerEntry.TombstonesPassed(
                            in.readObject(), in.readNumber(), in.readNumber(), in.readNumber());
            case 26 ->
                    new ConsumerEntry.Unmatched(
                            in.readObject(), FieldCodec.readRanges(in), in.readNumber());
            case 27 -> new ConsumerEntry.Reserved(in.readObject(), in.readNumber());
            case 28 ->
                    new ConsumerEntry.PauseExcused(
                            in.readObject(), in.readNumber(), in.readNumber());
            default ->
                    throw new MalformedConsumerDataException(
                            "log entry has the unknown type " + type);
        };
    }

    private static void write(Delivered e, ByteWriter out) {
        out.writeNumber(e.group().value());
        out.writeNumber(e.number());
        out.writeSigned(e.member());
        out.writeNumber(e.atMs());
        out.writeSigned(e.headAfter());
        AttemptRangeCodec.write(out, e.ranges());
    }

    private static Delivered readDelivered(ByteReader in) {
        return new Delivered(
                in.readObject(),
                in.readNumber(),
                in.readSigned(),
                in.readNumber(),
                in.readSigned(),
                AttemptRangeCodec.read(in));
    }

    private static void write(Settled e, ByteWriter out) {
        out.writeByte(5);
        out.writeNumber(e.group().value());
        out.writeNumber(e.atMs());
        out.writeNumber(e.items().size());
        for (SettledItem item : e.items()) {
            out.writeNumber(item.number());
            out.writeByte(item.kind().code());
            FieldCodec.writeRanges(out, item.ranges());
            out.writeNumber(item.notBeforeMs());
        }
    }

    private static Settled readSettled(ByteReader in) {
        var group = in.readObject();
        long atMs = in.readNumber();
        int count = in.readCount(4);
        List<SettledItem> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(
                    new SettledItem(
                            in.readNumber(),
                            Codes.settledKind(in.readByte()),
                            FieldCodec.readRanges(in),
                            in.readNumber()));
        }
        return new Settled(group, atMs, items);
    }

    private static void write(Returned e, ByteWriter out) {
        out.writeByte(6);
        out.writeNumber(e.group().value());
        out.writeByte(e.cause().code());
        out.writeNumber(e.atMs());
        out.writeNumber(e.items().size());
        for (ReturnedItem item : e.items()) {
            out.writeNumber(item.number());
            FieldCodec.writeRanges(out, item.ranges());
        }
    }

    private static Returned readReturned(ByteReader in) {
        var group = in.readObject();
        var cause = Codes.returnCause(in.readByte());
        long atMs = in.readNumber();
        int count = in.readCount(2);
        List<ReturnedItem> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(new ReturnedItem(in.readNumber(), FieldCodec.readRanges(in)));
        }
        return new Returned(group, cause, atMs, items);
    }

    private static void write(GivenUpMessages e, ByteWriter out) {
        out.writeByte(7);
        out.writeNumber(e.group().value());
        out.writeTarget(e.target());
        FieldCodec.writeId(out, e.first());
        out.writeByte(e.cause().code());
        out.writeText(e.reason());
        AttemptRangeCodec.write(out, e.ranges());
    }

    private static GivenUpMessages readDeadLettering(ByteReader in) {
        var group = in.readObject();
        TargetPartition target = in.readTarget();
        if (target == null) {
            throw new MalformedConsumerDataException("dead letter has no target");
        }
        return new GivenUpMessages(
                group,
                target,
                FieldCodec.readId(in),
                Codes.deadLetterCause(in.readByte()),
                in.readText(),
                AttemptRangeCodec.read(in));
    }
}
