package io.hadron.worker.program;

import io.hadron.client.Message;
import io.hadron.operations.Json;
import io.hadron.operations.data.EventJson;
import io.hadron.operations.data.RecordJson;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Sink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.List;

/** Runs {@code FILE write} for each batch, with a line of JSON for each message. */
record ProgramSink(Launcher launcher, RecordJson records) implements Sink {
    @Override
    public void write(List<Message> batch, Emitter out) throws Exception {
        Lines input = new Lines();
        for (Message message : batch) {
            Json.write(records.of(message), input);
            input.write('\n');
        }
        try (ProgramCall call =
                launcher.call(
                        launcher.builder(List.of("write")), input.read(), out.maxRecordSize())) {
            for (String line = call.next(); line != null; line = call.next()) {
                out.emit(EventJson.parse(line));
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
}
