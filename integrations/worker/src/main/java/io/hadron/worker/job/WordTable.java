package io.hadron.worker.job;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.hadron.plugin.Fatal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Words with their counts. As JSON, the most frequent word comes first, and equal counts are sorted
 * by word.
 */
final class WordTable {
    private static final int ENTRY_BYTES = 120;
    private static final JsonFactory JSON =
            new JsonFactoryBuilder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNameLength(WordSplitter.LONGEST_WORD)
                                    .build())
                    .build();

    private final Map<String, Long> counts = new HashMap<>();
    private long room = Runtime.getRuntime().maxMemory() / 3;

    void add(String word, long count) {
        if (counts.merge(word, count, Long::sum) == count) {
            room -= ENTRY_BYTES + 3L * word.length();
        }
        if (room < 0) {
            throw new Fatal(
                    counts.size()
                            + " different words fill a third of the worker's heap. Give the workers more memory.");
        }
    }

    void addAll(byte[] json) throws IOException {
        try (JsonParser in = JSON.createParser(json)) {
            in.nextToken();
            for (String word = in.nextFieldName(); word != null; word = in.nextFieldName()) {
                in.nextToken();
                add(word, in.getLongValue());
            }
        }
    }

    byte[] json() throws IOException {
        List<Map.Entry<String, Long>> sorted = new ArrayList<>(counts.entrySet());
        sorted.sort(
                Map.Entry.<String, Long>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(bytes)) {
            out.writeStartObject();
            for (Map.Entry<String, Long> entry : sorted) {
                out.writeNumberField(entry.getKey(), entry.getValue());
            }
            out.writeEndObject();
            out.writeRaw('\n');
        }
        return bytes.toByteArray();
    }
}
