package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header by which a redriven record reaches only the group or pipeline that has failed. Its
 * value is {@code namespace/stream/Kind/name/checksum}. The stream, and the checksum of key and
 * value, void the header in any other record to which a program copies it.
 */
public final class RedriveAddress {
    /** The name of the header. Brokers look for it only in batches with the flag of delays. */
    public static final String HEADER = "hadron-redriven-for";

    private static final int CHECKSUM_LENGTH = 9;

    private RedriveAddress() {}

    /**
     * Returns the header's value.
     *
     * @param reader {@code Group/name} or {@code Pipeline/name}
     */
    public static String of(
            String stream, String reader, @Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        return stream + "/" + reader + "/" + checksum(key, value);
    }

    /** Returns the checksum that binds the headers of a redrive to their record. */
    public static String checksum(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        CRC32C sum = new CRC32C();
        for (ByteBuffer field : Arrays.asList(key, value)) {
            sum.update(field == null ? 0 : 1);
            if (field != null) {
                sum.update(field.duplicate());
            }
        }
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }

    /** Returns the only reader of a record of this stream, or null if it is for all. */
    public static @Nullable String readerOf(RecordView record, String stream) {
        ByteBuffer header = record.header(HEADER);
        if (header == null) {
            return null;
        }
        String text = StandardCharsets.UTF_8.decode(header.duplicate()).toString();
        int end = text.length() - CHECKSUM_LENGTH;
        if (end <= stream.length() + 1) {
            return null;
        }
        String reader = text.substring(stream.length() + 1, end);
        return text.equals(of(stream, reader, record.key(), record.value())) ? reader : null;
    }
}
