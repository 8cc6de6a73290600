package io.hadron.worker.program;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.Message;
import io.hadron.operations.Json;
import io.hadron.operations.data.EventJson;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordRow;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Sink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code FILE write} for each batch, with a line of JSON for each message. */
record ProgramSink(Context context, Launcher launcher, RecordJson records) implements Sink {
    /** Only a second reader of the pipe can tell that the program has left records in it. */
    private static final String READS_ALL =
            """
            "$@" || exit
            if [ -n "$(head -c 2)" ]; then
                echo 'it ended before it had read all records. Read standard input to its end.' >&2
                exit 1
            fi
            """;

    private record Line(@JsonUnwrapped RecordRow record, String idempotencyKey) {}

    @Override
    public void write(List<Message> batch, Emitter out) throws Exception {
        Lines input = new Lines();
        for (Message message : batch) {
            Json.write(new Line(records.row(message), context.idempotencyKey(message)), input);
            input.write('\n');
        }
        ProcessBuilder builder = launcher.builder(List.of("write"));
        builder.command(
                Stream.concat(
                                Stream.of("/bin/sh", "-c", READS_ALL, "hadron-sink"),
                                builder.command().stream())
                        .toList());
        try (ProgramCall call = launcher.call(builder, input.read(), out.maxRecordSize())) {
            for (String line = call.next(); line != null; line = call.next()) {
                if (out.maxRecordSize() == 0) {
                    // Tools such as curl print an answer. A failure here would repeat the write.
                    launcher.log().accept("printed without an output: " + line);
                } else {
                    out.emit(EventJson.parse(line));
                }
            }
        } catch (IllegalArgumentException e) {
            throw ProgramCall.malformed(e);
        }
    }

    /** Saves a copy, since a message may have 100 MiB. */
    private static final class Lines extends ByteArrayOutputStream {
        InputStream read() {
            return new ByteArrayInputStream(buf, 0, count);
        }
    }

    /** A program reads its lines in order. */
    @Override
    public boolean keepsOrder() {
        return true;
    }
}
