package io.hadron.core.consumer;

import io.hadron.core.consumer.model.AttemptRange;
import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.DeadLetterId;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.TargetPartition;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes the whole durable state. Equal states have equal bytes. Each new layout has its own
 * version number, and older layouts stay readable.
 */
final class SnapshotCodec {

    /**
     * Version 1: every delivery is counted as an attempt. Used whenever possible, because older
     * builds read only this version.
     */
    private static final int ALL_COUNTED = 1;

    /** Version 2: adds deliveries that are not counted as attempts yet. */
    private static final int SOME_UNCOUNTED = 2;

    /** Version 3: adds the locks after each group. Written only while there are locks. */
    private static final int SOME_LOCKED = 3;

    /** Version 4: adds ordering, lanes and delayed messages. Written only while a group has any. */
    private static final int SOME_HELD_BACK = 4;

    /** Version 5: adds the times of postponed messages. Written only while a group has any. */
    private static final int SOME_POSTPONED = 5;

    /** Version 6: adds the reservations. Written only while a group has one. */
    private static final int SOME_RESERVED = 6;

    private SnapshotCodec() {}

    static byte[] encode(ConsumerState state, Runnable onChunk) {
        ByteWriter out = new ByteWriter(onChunk);
        int version =
                state.groups().stream()
                        .mapToInt(SnapshotCodec::lowestVersion)
                        .max()
                        .orElse(ALL_COUNTED);
        out.writeByte(version);
        out.writeNumber(state.term());
        out.writeNumber(state.lastMs());
        out.writeNumber(state.firstOffset());
        out.writeNumber(state.groupCount());
        state.groups().forEach(group -> write(group, version, out));
        return out.toBytes();
    }

    private static int lowestVersion(GroupState group) {
        if (group.hasReservation()) {
            return SOME_RESERVED;
        }
        if (!group.heldBack().postponed().isEmpty()) {
            return SOME_POSTPONED;
        }
        if (group.settings().byKey() != null || !group.heldBack().isEmpty()) {
            return SOME_HELD_BACK;
        }
        if (group.locks().count() > 0) {
            return SOME_LOCKED;
        }
        return hasUncounted(group) ? SOME_UNCOUNTED : ALL_COUNTED;
    }

    private static boolean hasUncounted(GroupState group) {
        boolean[] found = {false};
        group.inFlight().forEach(delivery -> found[0] |= !delivery.uncounted().isEmpty());
        if (!found[0]) {
            group.waiting().visit((from, to, attempts, time) -> found[0] |= attempts == 0);
        }
        return found[0];
    }

    static ConsumerState decode(ByteBuffer bytes) {
        ByteReader in = new ByteReader(bytes);
        try {
            return read(in);
        } catch (InvariantViolation e) {
            throw new MalformedConsumerDataException("snapshot is invalid: " + e.getMessage());
        } catch (MalformedConsumerDataException e) {
            throw e;
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new MalformedConsumerDataException("snapshot is invalid: " + e.getMessage());
        }
    }

    private static ConsumerState read(ByteReader in) {
        int version = in.readByte();
        if (version < ALL_COUNTED || version > SOME_RESERVED) {
            throw new MalformedConsumerDataException("snapshot has an unknown version");
        }
        ConsumerState state = new ConsumerState();
        state.restore(in.readNumber(), in.readNumber(), in.readNumber());
        int groups = in.readCount(8);
        for (int i = 0; i < groups; i++) {
            state.restore(readGroup(version, in));
        }
        Invariant.check(in.atEnd(), "extra bytes after the snapshot");
        return state;
    }

    private static void write(GroupState group, int version, ByteWriter out) {
        out.writeNumber(group.id().value());
        out.writeNumber(group.revision());
        GroupSettingsCodec.write(group.settings(), version >= SOME_HELD_BACK, out);
        out.writeNumber(group.head());
        out.writeNumber(group.epoch());
        out.writeFlag(group.paused());
        out.writeNumber(group.nextNumber());
        long[] counts = group.tally().values();
        out.writeNumber(counts.length);
        for (long count : counts) {
            out.writeNumber(count);
        }
        writeDeliveries(group, version, out);
        writeWaiting(group.waiting(), version, out);
        writeLetters(group.letters(), out);
        if (version >= SOME_LOCKED) {
            out.writeNumber(group.locks().all().size());
            for (LockTable.Lock lock : group.locks().all()) {
                out.writeNumber(lock.transaction());
                out.writeNumber(lock.number());
                FieldCodec.writeRanges(out, lock.offsets());
            }
        }
        if (version >= SOME_HELD_BACK) {
            writeWaiting(group.heldBack().delayed(), version, out);
            HeldBackCodec.write(group.heldBack(), out);
        }
        if (version >= SOME_POSTPONED) {
            writeWaiting(group.heldBack().postponed(), version, out);
        }
        if (version >= SOME_RESERVED) {
            out.writeNumber(group.reservedTo());
        }
    }

    private static GroupState readGroup(int version, ByteReader in) {
        GroupState group =
                new GroupState(
                        in.readObject(),
                        in.readNumber(),
                        GroupSettingsCodec.read(in, version >= SOME_HELD_BACK),
                        in.readNumber());
        group.restore(in.readNumber(), in.readFlag(), in.readNumber());
        int counts = in.readCount(1);
        Invariant.check(
                counts <= GroupTally.SIZE, "snapshot has %d counters, which is too many", counts);
        for (int i = 0; i < counts; i++) {
            group.tally().restore(i, in.readNumber());
        }
        int deliveries = in.readCount(5);
        for (int i = 0; i < deliveries; i++) {
            group.restore(readDelivery(version, in));
        }
        readWaiting(group.waiting(), version, in);
        readLetters(group.letters(), in);
        for (int i = version >= SOME_LOCKED ? in.readCount(5) : 0; i > 0; i--) {
            group.locked(
                    new ConsumerEntry.Locked(
                            group.id(),
                            in.readNumber(),
                            in.readNumber(),
                            FieldCodec.readRanges(in)));
        }
        if (version >= SOME_HELD_BACK) {
            readWaiting(group.heldBack().delayed(), version, in);
            HeldBackCodec.read(group.heldBack(), in);
        }
        if (version >= SOME_POSTPONED) {
            readWaiting(group.heldBack().postponed(), version, in);
        }
        if (version >= SOME_RESERVED) {
            group.reserved(in.readNumber());
        }
        return group;
    }

    private static Delivery readDelivery(int version, ByteReader in) {
        long number = in.readNumber();
        long member = in.readSigned();
        long sinceMs = in.readNumber();
        List<AttemptRange> ranges = AttemptRangeCodec.read(in);
        OffsetRanges uncounted =
                version == ALL_COUNTED ? OffsetRanges.empty() : FieldCodec.readRanges(in);
        Delivery delivery = new Delivery(number, member, sinceMs, ranges, uncounted.isEmpty());
        if (!uncounted.isEmpty()) {
            OffsetRanges.Builder all = OffsetRanges.builder();
            ranges.forEach(range -> all.add(range.from(), range.to()));
            delivery.take(all.build().minus(uncounted));
        }
        return delivery;
    }

    private static void writeDeliveries(GroupState group, int version, ByteWriter out) {
        out.writeNumber(group.inFlight().size());
        group.inFlight()
                .forEach(delivery -> {
                    out.writeNumber(delivery.number());
                    out.writeSigned(delivery.member());
                    out.writeNumber(delivery.sinceMs());
                    try (var ranges = new AttemptRangeCodec.Joining(out)) {
                        delivery.visitHeld(
                                (from, to, attempt, none) -> ranges.add(from, to, attempt));
                    }
                    if (version != ALL_COUNTED) {
                        FieldCodec.writeRanges(out, delivery.uncounted());
                    }
                });
    }

    /**
     * Writes the runs in groups with the same redelivery time. An empty group ends the list. In the
     * version in which attempts may be 0, all attempts are stored plus 1.
     */
    private static void writeWaiting(WaitingRuns waiting, int version, ByteWriter out) {
        new WaitingWriter(out, version == ALL_COUNTED ? 0 : 1).write(waiting);
    }

    private static void readWaiting(WaitingRuns waiting, int version, ByteReader in) {
        long notBeforeMs = 0;
        while (true) {
            notBeforeMs += in.readSigned();
            List<AttemptRange> ranges = AttemptRangeCodec.read(in);
            if (ranges.isEmpty()) {
                return;
            }
            for (AttemptRange range : ranges) {
                int attempts = range.attempt() - (version == ALL_COUNTED ? 0 : 1);
                waiting.add(range.from(), range.to(), attempts, notBeforeMs);
            }
        }
    }

    private static void writeLetters(DeadLetterQueue letters, ByteWriter out) {
        FieldCodec.writeId(out, letters.next());
        out.writeTarget(letters.target());
        out.writeNumber(letters.runCount());
        letters.forEach(run -> {
            out.writeTarget(run.target());
            FieldCodec.writeId(out, run.first());
            out.writeNumber(run.epoch());
            out.writeNumber(run.offsets().from());
            out.writeNumber(run.count());
            out.writeNumber(run.offsets().attempt());
            out.writeByte(run.cause().code());
            out.writeText(run.reason());
        });
    }

    private static void readLetters(DeadLetterQueue letters, ByteReader in) {
        letters.restoreNext(FieldCodec.readId(in), in.readTarget());
        int runs = in.readCount(9);
        for (int i = 0; i < runs; i++) {
            TargetPartition target = in.readTarget();
            if (target == null) {
                throw new MalformedConsumerDataException("dead letter has no target");
            }
            DeadLetterId first = FieldCodec.readId(in);
            long epoch = in.readNumber();
            long from = in.readNumber();
            AttemptRange offsets = new AttemptRange(from, from + in.readNumber(), in.readInt());
            letters.restore(
                    new DeadLetterRun(
                            target,
                            first,
                            epoch,
                            offsets,
                            Codes.deadLetterCause(in.readByte()),
                            in.readText()));
        }
    }

    /** Groups consecutive runs by their redelivery time. */
    private static final class WaitingWriter {
        private final ByteWriter out;
        private final int raisedBy;
        private AttemptRangeCodec.Joining ranges;
        private long currentMs;
        private boolean open;

        WaitingWriter(ByteWriter out, int raisedBy) {
            this.out = out;
            this.raisedBy = raisedBy;
            this.ranges = new AttemptRangeCodec.Joining(out);
        }

        void write(WaitingRuns waiting) {
            waiting.visit((from, to, attempts, notBeforeMs) -> {
                if (!open || notBeforeMs != currentMs) {
                    begin(notBeforeMs);
                }
                ranges.add(from, to, attempts + raisedBy);
            });
            begin(currentMs);
            ranges.close();
        }

        private void begin(long notBeforeMs) {
            if (open) {
                ranges.close();
            }
            out.writeSigned(notBeforeMs - currentMs);
            ranges = new AttemptRangeCodec.Joining(out);
            currentMs = notBeforeMs;
            open = true;
        }
    }
}
