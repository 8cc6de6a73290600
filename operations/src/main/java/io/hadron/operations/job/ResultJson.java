package io.hadron.operations.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Json;
import io.hadron.operations.LazyJson;
import io.hadron.operations.work.StoredResult;
import io.hadron.operations.work.TaskResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;

/** Results as JSON. The bytes are read from the cluster while {@link Json#write} writes them. */
public final class ResultJson {
    private ResultJson() {}

    /** A result that is JSON stands for itself. Any other is a {@link JobValue}. */
    public static Object ofJob(JobStreams streams, StoredResult result) {
        return result.form() == StoredResult.Form.JSON
                ? value(streams, result)
                : wrapped(streams, result);
    }

    public static JobTaskResult ofTask(JobStreams streams, TaskResult task) {
        return new JobTaskResult(
                task.task(), task.input(), task.worker(), wrapped(streams, task.result()));
    }

    private static JobValue wrapped(JobStreams streams, StoredResult result) {
        return new JobValue(
                value(streams, result),
                result.form() == StoredResult.Form.BINARY ? "base64" : null);
    }

    private static JsonNode value(JobStreams streams, StoredResult result) {
        return LazyJson.of((out, _) -> {
            try (InputStream bytes = streams.open(result)) {
                switch (result.form()) {
                    case JSON -> copyOnOneLine(new InputStreamReader(bytes, UTF_8), out);
                    case TEXT -> out.writeString(new InputStreamReader(bytes, UTF_8), -1);
                    case BINARY -> out.writeBinary(bytes, result.size());
                }
            }
        });
    }

    /** In valid JSON a line end is never part of a value. */
    private static void copyOnOneLine(InputStreamReader json, JsonGenerator out)
            throws IOException {
        char[] part = new char[512];
        out.writeRawValue("");
        for (int length = json.read(part); length > 0; length = json.read(part)) {
            int kept = 0;
            for (int i = 0; i < length; i++) {
                if (part[i] != '\n' && part[i] != '\r') {
                    part[kept++] = part[i];
                }
            }
            out.writeRaw(part, 0, kept);
        }
    }
}
