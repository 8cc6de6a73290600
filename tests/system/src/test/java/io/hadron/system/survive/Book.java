package io.hadron.system.survive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A text in five files, and the counts of its words. The text is generated, unless {@code
 * -Dhadron.book=FILE} names one in UTF-8, plain or gzip.
 */
record Book(Map<String, Long> counts) {
    static final int FILES = 5;

    static Book writeTo(Path folder) throws IOException {
        String named = System.getProperty("hadron.book");
        List<String> lines = named == null ? generate() : read(named);
        Files.createDirectories(folder);
        for (int i = 0; i < FILES; i++) {
            Files.write(
                    folder.resolve(i + ".txt"),
                    lines.subList(lines.size() * i / FILES, lines.size() * (i + 1) / FILES));
        }
        return new Book(
                lines.stream()
                        .flatMap(line -> Stream.of(line.replaceFirst("^\ufeff", "").split(" ")))
                        .collect(Collectors.groupingBy(word -> word, Collectors.counting())));
    }

    static Book of(JsonNode result) {
        return new Book(
                result.properties().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey, count -> count.getValue().asLong())));
    }

    private static List<String> generate() {
        Random random = new Random(1);
        return Stream.generate(() ->
                        random.ints(random.nextInt(12), 0, 500)
                                .mapToObj(word -> "wört" + word)
                                .collect(Collectors.joining(" ")))
                .limit(2_000)
                .toList();
    }

    private static List<String> read(String file) throws IOException {
        try (InputStream stored = Files.newInputStream(Path.of(file));
                InputStream in = file.endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }

    /** Shows the five most frequent words. */
    @Override
    public String toString() {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(5)
                .map(count -> "\"" + count.getKey() + "\" " + count.getValue())
                .collect(Collectors.joining(", ", counts.size() + " distinct words: ", ""));
    }
}
