package io.hadron.cli.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.LineReader;
import io.hadron.operations.data.TextStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The records of the demo: the lines of a text file. */
record DemoInput(Path file, List<Line> lines, boolean hasAirports) {
    /** Largest record that the example's streams accept, in bytes. */
    private static final int MAX_LINE = 1 << 20;

    private static final long MAX_BYTES = 128L << 20;

    /**
     * One record.
     *
     * @param key the field {@code origin}, or a hash of the line
     * @param delay delay in minutes; null = the line has none
     */
    // No code compares lines, so the array component is safe.
    @SuppressWarnings("ArrayRecordComponent")
    record Line(String key, byte[] value, @Nullable Double delay) {}

    DemoInput {
        lines = List.copyOf(lines);
    }

    static DemoInput read(Path file) throws IOException {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw OperationFailure.failed(
                    "there is no file " + file, "name a file of lines with --input FILE");
        }
        List<Line> lines = new ArrayList<>();
        boolean airports = false;
        long bytes = 0;
        try (LineReader reader =
                new LineReader(new TextStream(Files.newInputStream(file)), MAX_LINE)) {
            for (byte[] line = reader.next(); line != null; line = reader.next()) {
                bytes += line.length;
                if (bytes > MAX_BYTES) {
                    throw OperationFailure.failed(
                            file + " holds more than " + (MAX_BYTES >> 20) + " MiB",
                            "give the demo a part of it: head -n 100000");
                }
                if (line.length > 0) {
                    Line parsed = parse(line);
                    airports |= parsed.delay() != null;
                    lines.add(parsed);
                }
            }
        } catch (LineReader.TooLongException e) {
            throw OperationFailure.failed(file + ": " + e.getMessage(), "split that line");
        }
        if (lines.isEmpty()) {
            throw OperationFailure.failed(
                    file + " has no lines", "choose a file with at least one line");
        }
        return new DemoInput(file, lines, airports);
    }

    private static Line parse(byte[] line) {
        JsonNode node = json(line);
        JsonNode origin = node.path("origin");
        if (!origin.isTextual()) {
            return new Line(hash(line), line, null);
        }
        JsonNode delay = node.path("delay");
        return new Line(origin.textValue(), line, delay.isNumber() ? delay.doubleValue() : null);
    }

    /** Returns the line as JSON, or an empty object if it is other text. */
    private static JsonNode json(byte[] line) {
        try {
            return line[0] == '{'
                    ? Json.parse(new String(line, StandardCharsets.UTF_8))
                    : Json.object();
        } catch (JsonProcessingException e) {
            return Json.object();
        }
    }

    private static String hash(byte[] line) {
        CRC32C crc = new CRC32C();
        crc.update(line);
        return Long.toHexString(crc.getValue());
    }

    /** Returns the data file that comes with the project. */
    static Path flights(Path home) {
        return home.resolve("examples/flights/flights-20k.ndjson.gz");
    }
}
