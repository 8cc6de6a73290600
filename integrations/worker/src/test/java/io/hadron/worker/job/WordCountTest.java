package io.hadron.worker.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.operations.Json;
import io.hadron.plugin.Fatal;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WordCountTest {
    static Map<String, Long> plainCount(Stream<String> lines) {
        return lines.flatMap(line -> Stream.of(line.split(" ", 0)))
                .collect(Collectors.groupingBy(word -> word, Collectors.counting()));
    }

    private static Map<String, Long> count(byte[] text) throws Exception {
        Map<String, Long> counts = new HashMap<>();
        new WordSplitter((word, count) -> counts.merge(word, count, Long::sum))
                .split(new ByteArrayInputStream(text));
        return counts;
    }

    @Test
    void everyShortTextIsSplitAsTheJdkSplitsItsLines() throws Exception {
        List<String> texts = List.of("");
        for (int length = 0; length <= 6; length++) {
            for (String text : texts) {
                assertThat(count(text.getBytes(UTF_8)))
                        .as(Json.quoted(text))
                        .isEqualTo(plainCount(text.lines()));
            }
            texts =
                    texts.stream()
                            .flatMap(text -> Stream.of("é", " ", "\r", "\n").map(text::concat))
                            .toList();
        }
    }

    @Test
    void bytesThatAreNoTextFailWithTheirLine() {
        assertThatThrownBy(() -> count("a\r\ncafé".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(Fatal.class)
                .hasMessageStartingWith("Line 2 is not UTF-8");
        assertThatThrownBy(() -> count(new byte[WordSplitter.LONGEST_WORD + 1]))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("1 MiB");
    }
}
