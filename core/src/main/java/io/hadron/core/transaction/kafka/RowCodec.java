package io.hadron.core.transaction.kafka;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes of rows, in the log and in the stored table: a version, then numbers of any length. */
public final class RowCodec {
    private static final int VERSION = 1;

    private RowCodec() {}

    public static byte[] encode(RowChanges changes) {
        ByteWriter out = new ByteWriter();
        out.writeByte(VERSION);
        out.writeNumber(changes.rows().size());
        changes.rows().forEach(row -> write(row, out));
        write(changes.forgotten(), out);
        return out.toBytes();
    }

    private static void write(ProducerRow row, ByteWriter out) {
        out.writeNumber(row.key());
        out.writeText(row.transactionalId());
        write(row.producer(), out);
        out.writeFlag(row.previous() != null);
        if (row.previous() != null) {
            write(row.previous(), out);
        }
        out.writeNumber(row.timeoutMs());
        out.writeSigned(row.activeMs());
        out.writeNumber(row.next().number());
        out.writeSigned(row.next().startMs());
        write(row.next().partitions(), out);
        write(row.next().expected(), out);
        ProducerRow.Last last = row.last();
        out.writeFlag(last != null);
        if (last != null) {
            write(last.marker().producer(), out);
            out.writeNumber(last.marker().number());
            out.writeFlag(last.marker().commit());
            out.writeFlag(last.forced());
            out.writeSigned(last.startMs());
            write(last.partitions(), out);
        }
    }

    private static void write(ProducerEpoch producer, ByteWriter out) {
        out.writeNumber(producer.id());
        out.writeNumber(producer.epoch());
    }

    private static void write(PartitionSet partitions, ByteWriter out) {
        write(partitions.groups(), out);
        out.writeNumber(partitions.metadataVersion());
    }

    private static void write(List<Long> numbers, ByteWriter out) {
        out.writeNumber(numbers.size());
        numbers.forEach(out::writeNumber);
    }

    /**
     * Decodes one batch.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static RowChanges decode(ByteBuffer bytes) {
        ByteReader in = new ByteReader(bytes);
        try {
            int version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException(
                        "transactional ids of unknown version " + version);
            }
            List<ProducerRow> rows = new ArrayList<>();
            for (int i = in.readCount(1); i > 0; i--) {
                rows.add(row(in));
            }
            return new RowChanges(rows, numbers(in));
        } catch (MalformedConsumerDataException e) {
            throw new IllegalArgumentException("the row of a transactional id is malformed", e);
        }
    }

    private static ProducerRow row(ByteReader in) {
        return new ProducerRow(
                in.readNumber(),
                in.readText(Short.MAX_VALUE),
                producer(in),
                in.readFlag() ? producer(in) : null,
                in.readInt(),
                in.readSigned(),
                new ProducerRow.Next(
                        in.readNumber(), in.readSigned(), partitions(in), partitions(in)),
                in.readFlag() ? last(in) : null);
    }

    private static ProducerRow.Last last(ByteReader in) {
        KafkaMarker marker = new KafkaMarker(producer(in), in.readNumber(), in.readFlag());
        return new ProducerRow.Last(marker, in.readFlag(), in.readSigned(), partitions(in));
    }

    private static ProducerEpoch producer(ByteReader in) {
        return new ProducerEpoch(in.readNumber(), in.readInt());
    }

    private static PartitionSet partitions(ByteReader in) {
        return new PartitionSet(numbers(in), in.readNumber());
    }

    private static List<Long> numbers(ByteReader in) {
        List<Long> numbers = new ArrayList<>();
        for (int i = in.readCount(1); i > 0; i--) {
            numbers.add(in.readNumber());
        }
        return numbers;
    }
}
