package io.hadron.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.QuotedText;
import io.hadron.core.model.StreamType;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DocumentViewsTest {
    @Test
    void readsCharactersThatYamlCannotPrint() {
        assertThat(read("trigger: \"a\uFFFE\uFFFF\"\n").get("trigger").textValue())
                .isEqualTo("a\uFFFE\uFFFF");
    }

    /** The parser reads in blocks, and a block may end inside a surrogate pair. */
    @Test
    void readsEmojisAtEveryPosition() {
        for (String start : List.of("", "a")) {
            String text = start + Character.toString(0x1F680).repeat(3_000);
            assertThat(read("label: \"" + text + "\"\n").get("label").textValue()).isEqualTo(text);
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
        assertThat(Json.parse(Json.compact(read(yaml))))
                .isEqualTo(
                        Json.parse(
                                """
                                {"kind":"Stream","metadata":{"namespace":"shop","name":"orders",
                                "labels":{"team":"a \\"b\\" \\\\ c","yes":"12"}},
                                "spec":{"partitions":3,"retention":{"time":"7d"},"maxRecordSize":"1MiB"}}
                                """));
    }

    @Test
    void aChangedDocumentKeepsTheFieldsAndWordsOfANewerNode() {
        String yaml = "kind: Stream\nspec:\n  type: Cold\n  replicas: 1\n  tiers:\n    - days: 3\n";
        DocumentView view = DocumentViews.of(yaml);

        assertThat(view.withSpec(view.spec().with(StreamFields.REPLICAS, 2)).yaml())
                .isEqualTo(yaml.replace("replicas: 1", "replicas: 2"));
        assertThat(view.spec().find(StreamFields.REPLICAS)).contains(1);
        assertThat(view.spec().is(StreamFields.TYPE, StreamType.STANDARD)).isFalse();
        assertThat(view.spec().text(StreamFields.TYPE)).isEqualTo("Cold");
        assertThat(view.spec().get(StreamFields.COMPACT)).isFalse();
    }

    @Test
    void aListSharesEqualSpecsButKeepsNamesAndLabels() {
        var reader = DocumentViews.sharingTexts();
        List<SpecView> specs = new ArrayList<>();
        for (String labels : List.of("", "  labels:\n    team: x\n")) {
            for (String name : List.of("a", "b")) {
                String yaml =
                        "kind: Link\nmetadata:\n  name: "
                                + name
                                + "\n"
                                + labels
                                + "spec:\n  url: h\n";
                DocumentView view = reader.apply(new ObjectRef("Link", "", name), yaml);
                assertThat(view.yaml()).isEqualTo(yaml);
                specs.add(view.spec());
            }
        }
        assertThat(specs.get(1).fields()).isSameAs(specs.get(0).fields());
    }

    @Test
    void writesTextsWithALastLineBreakExactly() {
        var texts = List.of("\n", "a\r\n", "a\n\n", " a\n", " a\nb\n", "\b\n", "a\n\n b\n");
        for (String text : texts) {
            DocumentView view = DocumentViews.of("end: " + QuotedText.of(text) + "\nnext: 1\n");
            assertThat(read(view.yaml()).get("end").textValue()).isEqualTo(text);
        }
    }

    @Test
    void writesPlainLinesAsABlock() {
        String yaml = "text: |\n  first\n  second\n";
        assertThat(DocumentViews.of(yaml).yaml()).isEqualTo(yaml);
    }

    private static JsonNode read(String yaml) {
        return DocumentViews.json(DocumentViews.of(yaml).fields());
    }
}
