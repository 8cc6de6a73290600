package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.PipelineEntry.Begun;
import io.hadron.core.pipeline.model.PipelineEntry.Completed;
import io.hadron.core.pipeline.model.PipelineEntry.Defined;
import io.hadron.core.pipeline.model.PipelineEntry.Failed;
import io.hadron.core.pipeline.model.PipelineEntry.GivenUp;
import io.hadron.core.pipeline.model.PipelineEntry.Moved;
import io.hadron.core.pipeline.model.PipelineEntry.Ordered;
import io.hadron.core.pipeline.model.PipelineEntry.Out;
import io.hadron.core.pipeline.model.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.model.PipelineEntry.Placed;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import io.hadron.core.pipeline.model.PipelineEntry.Removed;
import io.hadron.core.pipeline.model.PipelineEntry.Started;
import io.hadron.core.pipeline.model.PipelineEntry.Taken;
import io.hadron.core.pipeline.model.PipelineEntry.Woken;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The log records of pipelines: the byte {@code p}, the size of the payloads as four bytes, the
 * payloads, the entries. Entries name only the sizes of their payloads, in order, so a replay skips
 * the payloads.
 */
public final class PipelineLogCodec {
    public static final int HEAD_BYTES = 5;

    private static final byte MARK = 'p';

    /** Stored in place of a time, an offset or a stage that an entry does not have. */
    private static final int ABSENT = -1;

    // The flags of an event.
    private static final int TRUNCATED = 1;
    private static final int HAS_ID = 2;
    private static final int HAS_IDENTITY = 4;
    private static final int HAS_CONTEXT = 8;

    private PipelineLogCodec() {}

    /** Tells a record of pipelines from one of consumer groups, which begins with its version. */
    public static boolean isOne(ByteBuffer record) {
        return record.remaining() >= HEAD_BYTES && record.get(record.position()) == MARK;
    }

    /** Encodes one record. */
    public static byte[] encode(List<ByteBuffer> payloads, List<PipelineEntry> entries) {
        ByteWriter out = new ByteWriter();
        entries.forEach(entry -> write(out, entry));
        int size = 0;
        for (ByteBuffer payload : payloads) {
            size += payload.remaining();
        }
        ByteBuffer record =
                ByteBuffer.allocate(HEAD_BYTES + size + out.size()).put(MARK).putInt(size);
        payloads.forEach(payload -> record.put(payload.duplicate()));
        return record.put(out.toBytes()).array();
    }

    /** Returns all payloads of a record, one after another. */
    public static ByteBuffer payloads(ByteBuffer record) {
        int size = record.getInt(record.position() + 1);
        if (size < 0 || size > record.remaining() - HEAD_BYTES) {
            throw new MalformedConsumerDataException(
                    "a record cannot hold payloads of " + size + " bytes");
        }
        return record.slice(record.position() + HEAD_BYTES, size);
    }

    /** Decodes the entries of a record, or throws {@link MalformedConsumerDataException}. */
    public static List<PipelineEntry> entries(ByteBuffer record) {
        int skipped = HEAD_BYTES + payloads(record).remaining();
        ByteReader in =
                new ByteReader(
                        record.slice(record.position() + skipped, record.remaining() - skipped));
        List<PipelineEntry> entries = new ArrayList<>();
        while (!in.atEnd()) {
            entries.add(read(in));
        }
        return entries;
    }

    static void write(ByteWriter out, PipelineEntry entry) {
        switch (entry) {
            case Begun e -> numbers(out, 1, e.term(), e.atMs(), e.batchBytes());
            case Defined e -> {
                numbers(out, 2, e.pipeline().value());
                out.writeText(e.name());
                out.writeNumber(e.revision());
                PipelineSpecCodec.write(out, e.spec());
                out.writeTarget(e.deadLetter());
                numbers(out, e.start(), e.atMs());
            }
            case Removed e -> numbers(out, 3, e.pipeline().value());
            case Started e -> {
                boolean checks = e.events().stream().anyMatch(event -> event.keyCheck() != 0);
                numbers(
                        out,
                        checks ? WorkflowEntryCodec.STARTED : 4,
                        e.pipeline().value(),
                        e.atMs(),
                        e.from(),
                        e.to(),
                        EntryEnums.READINGS.indexOf(e.reading()));
                ListCodec.write(out, e.events(), event -> writeEvent(out, event, e.from(), checks));
            }
            case PipelineEntry.OfWorkflow e -> WorkflowEntryCodec.write(out, e);
            case PipelineEntry.OutcomeEntry e -> OutcomeEntryCodec.write(out, e);
            case PipelineEntry.OfHandlers e -> HandlerEntryCodec.write(out, e);
            case PipelineEntry.OfDefaults e -> DefaultsEntryCodec.write(out, e);
            case EventRoutingEntry e -> EventEntryCodec.write(out, e);
            case CopyEntry e -> CopyEntry.write(out, e);
            case CallEntry e -> CallEntry.write(out, e);
            case PipelineEntry.KeysChosen e -> {
                numbers(out, 55, e.pipeline().value());
                out.writeText(e.stage());
                out.writeNumber(e.end());
                out.writeFlag(e.byWork());
            }
            case PipelineEntry.RowsBegun _ -> out.writeNumber(80);
            case PipelineEntry.Paced e -> numbers(out, 81, e.pipeline().value(), e.mostRunning());
            case PipelineEntry.IdsClosed e -> numbers(out, 82, e.pipeline().value());
            case Woken e -> numbers(out, 5, e.pipeline().value(), e.dueMs(), e.atMs());
            case Taken e -> {
                write(out, 6, e.ref(), e.atMs());
                out.writeText(e.worker());
            }
            case Completed e -> {
                write(out, 7, e.ref(), e.atMs());
                out.writeNumber(e.tookMs());
                ListCodec.write(
                        out,
                        e.outputs(),
                        output -> {
                            out.writeTarget(output.target());
                            out.writeNumber(output.size());
                        });
            }
            case Failed e ->
                    writeFailure(out, e.ref(), e.atMs(), e.tookMs(), e.reason(), e.dueMs());
            case GivenUp e -> writeFailure(out, e.ref(), e.atMs(), e.tookMs(), e.reason(), ABSENT);
            case Placed e -> {
                out.writeNumber(9);
                out.writeTarget(e.target());
                out.writeSigned(e.baseOffset().orElse(ABSENT));
            }
            case Ordered e -> {
                out.writeNumber(10);
                Ref ref = new Ref(e.pipeline(), e.offset(), e.stage().orElse(ABSENT));
                write(out, EntryEnums.ORDERS.indexOf(e.order()), ref, e.atMs());
                out.writeText(e.who());
            }
            case PauseChanged e -> numbers(out, 11, e.pipeline().value(), e.paused() ? 1 : 0);
            case Moved e -> numbers(out, 12, e.pipeline().value(), e.offset());
            case PipelineEntry.Forgotten e -> numbers(out, 15, e.pipeline().value(), e.kept());
            case PipelineEntry.Restored e -> {
                numbers(out, 16, e.pipeline().value(), e.progress().head());
                ListCodec.writePairs(out, e.progress().unfinished());
                ListCodec.writePairs(out, e.progress().keyIds());
                out.writeNumber(e.lost());
            }
            case PipelineEntry.Upgraded e -> numbers(out, 13, e.dueMs(), e.atMs());
            case PipelineEntry.Unmatched e -> numbers(out, 14, e.pipeline().value(), e.count());
        }
    }

    private static void writeFailure(
            ByteWriter out, Ref ref, long atMs, long tookMs, String reason, long dueMs) {
        write(out, 8, ref, atMs);
        out.writeNumber(tookMs);
        out.writeText(reason);
        out.writeSigned(dueMs);
    }

    static void write(ByteWriter out, int type, Ref ref, long atMs) {
        if (ref.item() != Ref.NO_ITEM) {
            numbers(out, WorkflowEntryCodec.ITEM, ref.item());
        }
        numbers(out, type, ref.pipeline().value(), ref.offset(), ref.stage() + 1L, atMs);
    }

    public static void numbers(ByteWriter out, long... numbers) {
        for (long number : numbers) {
            out.writeNumber(number);
        }
    }

    public static PipelineEntry read(ByteReader in) {
        int type = in.readInt();
        int item = Ref.NO_ITEM;
        if (type == WorkflowEntryCodec.ITEM) {
            item = in.readInt();
            type = in.readInt();
        }
        if (type >= CopyEntry.STAGED && type <= CopyEntry.TAKEN_OVER) {
            return CopyEntry.read(in, type);
        }
        if (type >= CallEntry.NOTICE_SENT && type <= CallEntry.DISOWNED) {
            return CallEntry.read(in, type, item);
        }
        if (EventEntryCodec.has(type)) {
            return EventEntryCodec.read(in, type);
        }
        return switch (type) {
            case 1 -> new Begun(in.readNumber(), in.readNumber(), in.readInt());
            case 2 ->
                    new Defined(
                            in.readObject(),
                            in.readText(),
                            in.readNumber(),
                            PipelineSpecCodec.read(in),
                            in.readTarget(),
                            in.readNumber(),
                            in.readNumber());
            case 3 -> new Removed(in.readObject());
            case 4, WorkflowEntryCodec.STARTED ->
                    readStarted(in, type == WorkflowEntryCodec.STARTED);
            case 5 -> new Woken(in.readObject(), in.readNumber(), in.readNumber());
            case 6 -> new Taken(ref(in, item), in.readNumber(), in.readText());
            case 7 ->
                    new Completed(
                            ref(in, item),
                            in.readNumber(),
                            in.readNumber(),
                            ListCodec.read(in, () -> new Out(target(in), in.readInt())));
            case 8 -> readFailure(in, item);
            case 9 -> readPlaced(in);
            case 10 -> readOrdered(in);
            case 11 -> new PauseChanged(in.readObject(), in.readFlag());
            case 12 -> new Moved(in.readObject(), in.readNumber());
            case 15 -> new PipelineEntry.Forgotten(in.readObject(), in.readInt());
            case 13 -> new PipelineEntry.Upgraded(in.readNumber(), in.readNumber());
            case 14 -> new PipelineEntry.Unmatched(in.readObject(), in.readNumber());
            case 16 ->
                    new PipelineEntry.Restored(
                            in.readObject(),
                            new PipelineProgress(
                                    in.readNumber(),
                                    ListCodec.readPairs(in),
                                    ListCodec.readPairs(in)),
                            in.readNumber());
            case 55 ->
                    new PipelineEntry.KeysChosen(
                            in.readObject(), in.readText(), in.readNumber(), in.readFlag());
            case 80 -> new PipelineEntry.RowsBegun();
            case 81 -> new PipelineEntry.Paced(in.readObject(), in.readInt());
            case 82 -> new PipelineEntry.IdsClosed(in.readObject());
            case HandlerEntryCodec.BEGUN -> new PipelineEntry.HandlerRulesBegun();
            case HandlerEntryCodec.POSTPONED -> HandlerEntryCodec.readPostponed(in, item);
            case HandlerEntryCodec.EXPIRED ->
                    new PipelineEntry.HistoryExpired(in.readObject(), in.readInt());
            case HandlerEntryCodec.DROPPED -> HandlerEntryCodec.readDropped(in, item);
            case DefaultsEntryCodec.BEGUN,
                    DefaultsEntryCodec.PAUSE_TIMED,
                    DefaultsEntryCodec.AGED,
                    DefaultsEntryCodec.HOLD_CHANGED ->
                    DefaultsEntryCodec.read(in, type);
            default -> WorkflowEntryCodec.read(in, type, item);
        };
    }

    private static Started readStarted(ByteReader in, boolean checks) {
        ObjectId pipeline = in.readObject();
        long atMs = in.readNumber();
        long from = in.readNumber();
        return new Started(
                pipeline,
                atMs,
                from,
                in.readNumber(),
                EntryEnums.read(in, EntryEnums.READINGS),
                ListCodec.read(in, () -> readEvent(in, from, checks)));
    }

    static void writeEvent(ByteWriter out, InputEvent event, long from, boolean check) {
        out.writeNumber(event.offset() - from);
        out.writeSigned(event.keyHash());
        numbers(
                out,
                event.hops(),
                event.dueMs(),
                (event.truncated() ? TRUNCATED : 0)
                        | (event.id() == 0 ? 0 : HAS_ID)
                        | (event.identity() == null ? 0 : HAS_IDENTITY)
                        | (event.context() == null ? 0 : HAS_CONTEXT),
                event.size());
        if (check) {
            out.writeSigned(event.keyCheck());
        }
        if (event.id() != 0) {
            out.writeSigned(event.id());
        }
        if (event.identity() != null) {
            EventIdentity.write(out, event.identity());
        }
        if (event.context() != null) {
            event.context().write(out);
        }
    }

    static InputEvent readEvent(ByteReader in, long from, boolean check) {
        long offset = from + in.readNumber();
        long keyHash = in.readSigned();
        int hops = in.readInt();
        long dueMs = in.readNumber();
        int flags = in.readInt();
        return new InputEvent(
                offset,
                keyHash,
                hops,
                dueMs,
                (flags & TRUNCATED) != 0,
                in.readInt(),
                check ? in.readSigned() : 0,
                (flags & HAS_ID) != 0 ? in.readSigned() : 0,
                (flags & HAS_IDENTITY) != 0 ? EventIdentity.read(in) : null,
                (flags & HAS_CONTEXT) != 0 ? StartContext.read(in) : null);
    }

    private static PipelineEntry readFailure(ByteReader in, int item) {
        Ref ref = ref(in, item);
        long atMs = in.readNumber();
        long tookMs = in.readNumber();
        String reason = in.readText();
        long dueMs = in.readSigned();
        return dueMs < 0
                ? new GivenUp(ref, atMs, tookMs, reason)
                : new Failed(ref, atMs, tookMs, reason, dueMs);
    }

    private static Placed readPlaced(ByteReader in) {
        TargetPartition target = target(in);
        long offset = in.readSigned();
        return new Placed(target, offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset));
    }

    private static Ordered readOrdered(ByteReader in) {
        PipelineEntry.Order order = EntryEnums.read(in, EntryEnums.ORDERS);
        Ref ref = ref(in, Ref.NO_ITEM);
        OptionalInt stage =
                ref.stage() == ABSENT ? OptionalInt.empty() : OptionalInt.of(ref.stage());
        return new Ordered(
                order, ref.pipeline(), ref.offset(), stage, in.readNumber(), in.readText());
    }

    static Ref ref(ByteReader in, int item) {
        return new Ref(in.readObject(), in.readNumber(), in.readInt() - 1, item);
    }

    public static TargetPartition target(ByteReader in) {
        TargetPartition target = in.readTarget();
        if (target == null) {
            throw new MalformedConsumerDataException("an output without a stream");
        }
        return target;
    }
}
