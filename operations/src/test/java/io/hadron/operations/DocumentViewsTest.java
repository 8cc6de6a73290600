package io.hadron.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RenderedYamlTest {
    @Test
    void readsCharactersThatYamlCannotPrint() {
        assertThat(RenderedYaml.read("trigger: \"a\uFFFE\uFFFF\"\n").get("trigger").textValue())
                .isEqualTo("a\uFFFE\uFFFF");
    }

    /** The parser reads in blocks, and a block may end inside a surrogate pair. */
    @Test
    void readsEmojisAtEveryPosition() {
        for (String start : List.of("", "a")) {
            String text = start + Character.toString(0x1F680).repeat(3_000);
            assertThat(RenderedYaml.read("label: \"" + text + "\"\n").get("label").textValue())
                    .isEqualTo(text);
        }
    }

    @Test
    void readsWhatANodeAnswers() throws Exception {
        String yaml =
                """
                kind: Stream
                metadata:
                  namespace: shop
                  name: orders
                  labels:
                    team: "a \\"b\\" \\\\ c"
                    "yes": "12"
                spec:
                  partitions: 3
                  retention:
                    time: 7d
                  maxRecordSize: 1MiB
                """;
        assertThat(Json.parse(Json.compact(RenderedYaml.read(yaml))))
                .isEqualTo(
                        Json.parse(
                                """
                                {"kind":"Stream","metadata":{"namespace":"shop","name":"orders",
                                "labels":{"team":"a \\"b\\" \\\\ c","yes":"12"}},
                                "spec":{"partitions":3,"retention":{"time":"7d"},"maxRecordSize":"1MiB"}}
                                """));
    }
}
