package io.hadron.operations.decode;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/** Writes Avro's numbers and bytes as the times, decimals and ids that they stand for. */
final class AvroLogicalTypes {
    /** The time to print a number grows faster than its length. */
    private static final int MOST_DECIMAL_BYTES = 1024;

    private static final int MOST_PLAIN_SCALE = 100;

    private AvroLogicalTypes() {}

    static void write(Schema schema, long number, JsonGenerator json) throws IOException {
        String time =
                switch (nameOf(schema)) {
                    case "date" -> LocalDate.ofEpochDay(number).toString();
                    case "time-millis" -> timeOfDay(number, TimeUnit.MILLISECONDS);
                    case "time-micros" -> timeOfDay(number, TimeUnit.MICROSECONDS);
                    case "timestamp-millis" -> utc(number, ChronoUnit.MILLIS);
                    case "timestamp-micros" -> utc(number, ChronoUnit.MICROS);
                    case "timestamp-nanos" -> utc(number, ChronoUnit.NANOS);
                    case "local-timestamp-millis" -> local(number, ChronoUnit.MILLIS);
                    case "local-timestamp-micros" -> local(number, ChronoUnit.MICROS);
                    case "local-timestamp-nanos" -> local(number, ChronoUnit.NANOS);
                    default -> null;
                };
        if (time == null) {
            json.writeNumber(number);
        } else {
            json.writeString(time);
        }
    }

    static void write(Schema schema, byte[] bytes, JsonGenerator json) throws IOException {
        ByteBuffer parts = ByteBuffer.wrap(bytes);
        switch (nameOf(schema)) {
            case "decimal" ->
                    decimal(
                            bytes,
                            ((LogicalTypes.Decimal) schema.getLogicalType()).getScale(),
                            json);
            case "big-decimal" -> {
                BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
                byte[] digits = in.inputStream().readNBytes(in.readInt());
                decimal(digits, in.readInt(), json);
            }
            case "uuid" -> json.writeString(new UUID(parts.getLong(), parts.getLong()).toString());
            case "duration" -> {
                parts.order(ByteOrder.LITTLE_ENDIAN);
                json.writeStartObject();
                for (String unit : List.of("months", "days", "milliseconds")) {
                    json.writeNumberField(unit, Integer.toUnsignedLong(parts.getInt()));
                }
                json.writeEndObject();
            }
            default -> json.writeBinary(bytes);
        }
    }

    private static String nameOf(Schema schema) {
        return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
    }

    private static @Nullable String timeOfDay(long number, TimeUnit unit) {
        return number < 0 || unit.toDays(number) > 0
                ? null
                : DateTimeFormatter.ISO_LOCAL_TIME.format(
                        LocalTime.ofNanoOfDay(unit.toNanos(number)));
    }

    private static String utc(long number, ChronoUnit unit) {
        return Instant.EPOCH.plus(number, unit).toString();
    }

    private static String local(long number, ChronoUnit unit) {
        return utc(number, unit).replace("Z", "");
    }

    private static void decimal(byte[] digits, int scale, JsonGenerator json) throws IOException {
        if (digits.length > MOST_DECIMAL_BYTES) {
            throw new Undecodable("a decimal has more than " + MOST_DECIMAL_BYTES + " bytes");
        }
        BigDecimal number = new BigDecimal(new BigInteger(digits), scale);
        json.writeNumber(
                scale >= 0 && scale <= MOST_PLAIN_SCALE
                        ? number.toPlainString()
                        : number.toString());
    }
}
