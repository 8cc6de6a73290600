package io.hadron.harness.scenario;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hadron.harness.scenario.Result.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stores the latest run of each name as one line of JSON, so that Git can merge the file. */
public final class ResultFile {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    private final Path file;

    public ResultFile(Path folder) {
        file = folder.resolve("results.ndjson");
    }

    /** Returns the runs by name. */
    public Map<String, RecordedRun> read() throws IOException {
        Map<String, RecordedRun> runs = new TreeMap<>();
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) {
                continue;
            }
            try {
                // Jackson skips a byte order mark only in bytes.
                var run =
                        JSON.readValue(
                                lines.get(i).getBytes(StandardCharsets.UTF_8), RecordedRun.class);
                runs.put(run.name(), run);
            } catch (JacksonException e) {
                throw new IOException(
                        file + ":" + (i + 1) + ": this line is not a result; correct or remove it",
                        e);
            }
        }
        return runs;
    }

    /** Stores a run in place of the earlier one. A skip never replaces a verdict. */
    public void put(RecordedRun run) throws IOException {
        Map<String, RecordedRun> runs = read();
        RecordedRun earlier = runs.get(run.name());
        if (run.verdict() == Verdict.SKIPPED
                && earlier != null
                && earlier.verdict() != Verdict.SKIPPED) {
            return;
        }
        runs.put(run.name(), run);
        var text = new StringBuilder();
        for (RecordedRun each : runs.values()) {
            text.append(JSON.writeValueAsString(each)).append('\n');
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        // A kill in the middle of the write must not lose the earlier results.
        Path next = Files.writeString(file.resolveSibling("results.next"), text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
