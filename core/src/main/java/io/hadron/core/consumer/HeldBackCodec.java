package io.hadron.core.consumer;

import io.hadron.core.consumer.model.ConsumerEntry;
import io.hadron.core.consumer.model.ScreenedRecord;
import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.Invariant;
import java.util.ArrayList;
import java.util.List;

/** Encodes lanes and delays as parts of entries and snapshots. */
final class HeldBackCodec {
    private static final int PLAIN = 0;
    private static final int LANE = 1;
    private static final int DELAY = 2;

    private HeldBackCodec() {}

    static void write(ConsumerEntry.Screened entry, ByteWriter out) {
        out.writeNumber(entry.group().value());
        out.writeNumber(entry.atMs());
        out.writeSigned(entry.headAfter());
        out.writeFlag(entry.parked());
        out.writeNumber(entry.records().size());
        long offset = 0;
        for (ScreenedRecord record : entry.records()) {
            out.writeNumber(record.offset() - offset);
            offset = record.offset();
            if (record.dueMs() > 0) {
                out.writeByte(DELAY);
                out.writeNumber(record.dueMs());
            } else if (record.lane() != ScreenedRecord.NO_LANE) {
                out.writeByte(LANE);
                out.writeSigned(record.lane());
            } else {
                out.writeByte(PLAIN);
            }
        }
    }

    static ConsumerEntry.Screened readScreened(ByteReader in) {
        return new ConsumerEntry.Screened(
                in.readObject(), in.readNumber(), in.readSigned(), in.readFlag(), readRecords(in));
    }

    private static List<ScreenedRecord> readRecords(ByteReader in) {
        int count = in.readCount(2);
        List<ScreenedRecord> records = new ArrayList<>(count);
        long offset = 0;
        for (int i = 0; i < count; i++) {
            offset += in.readNumber();
            int form = in.readByte();
            Invariant.check(form <= DELAY, "screened record of the unknown form %d", form);
            records.add(
                    new ScreenedRecord(
                            offset,
                            form == LANE ? in.readSigned() : ScreenedRecord.NO_LANE,
                            form == DELAY ? in.readNumber() : 0));
        }
        return records;
    }

    /** Writes the lanes and the cancelled offsets. */
    static void write(HeldBack held, ByteWriter out) {
        out.writeNumber(held.lanes().size());
        held.lanes()
                .forEach(place -> {
                    out.writeNumber(place.offset());
                    out.writeSigned(place.lane());
                    out.writeNumber(place.sinceMs());
                });
        out.writeNumber(held.cancelled().size());
        held.cancelled().forEach(out::writeNumber);
    }

    static void read(HeldBack held, ByteReader in) {
        for (int left = in.readCount(3); left > 0; left--) {
            held.lanes().join(in.readNumber(), in.readSigned(), in.readNumber());
        }
        for (int left = in.readCount(1); left > 0; left--) {
            held.cancelled().add(in.readNumber());
        }
    }
}
