package io.hadron.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutputTest {
    record Row(String name, long count) {}

    private static final Table<Row> TABLE =
            new Table<>(Column.text("NAME", Row::name), Column.number("COUNT", Row::count));

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private String rows(@Nullable Format format, boolean terminal) {
        Output output = new Output(bytes, format, terminal, false);
        output.rows(List.of(new Row("a", 1), new Row("bb\u001b[2J", 20_000)), TABLE);
        output.flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void tablesAreForTerminalsAndWithoutControlCharacters() {
        assertThat(rows(null, true))
                .isEqualTo("NAME      COUNT\na             1\nbb [2J   20,000\n");
    }

    @Test
    void programsGetJson() {
        assertThat(rows(null, false)).startsWith("[ {\n").contains("\"count\" : 20000");
    }

    @Test
    void ndjsonIsOneObjectALine() {
        assertThat(rows(Format.NDJSON, true)).startsWith("{\"name\":\"a\",\"count\":1}\n{");
    }

    @Test
    void yamlQuotesWhatNeedsIt() {
        ObjectNode node = Json.object().put("a", "yes").put("b", "plain").put("c", "1");
        node.putObject("d").putArray("e").add(1).add("x: y");
        node.putArray("f");
        assertThat(Yaml.of(node))
                .isEqualTo(
                        """
                        a: "yes"
                        b: plain
                        c: "1"
                        d:
                          e:
                            - 1
                            - "x: y"
                        f: []
                        """);
    }

    @Test
    void streamsOfRowsAreOneArrayInJson() {
        Output output = new Output(bytes, Format.JSON, false, false);
        try (RowPrinter<Row> rows = output.printer(Object::toString)) {
            rows.write(new Row("a", 1));
            rows.write(new Row("b", 2));
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .isEqualTo("[\n{\"name\":\"a\",\"count\":1},\n{\"name\":\"b\",\"count\":2}\n]\n");
    }

    @Test
    void sizesAndAgesAreShort() {
        assertThat(Figures.size(0)).isEqualTo("0 B");
        assertThat(Figures.size(1536)).isEqualTo("1.5 KiB");
        assertThat(Figures.age(250)).isEqualTo("250ms");
        assertThat(Figures.age(192_000)).isEqualTo("3m12s");
        assertThat(Figures.age(90_000_000)).isEqualTo("1d1h");
        assertThat(Figures.count(-1)).isEqualTo("-");
    }

    @Test
    void aHugeCellWidensOnlyItsOwnRow() {
        String huge = "x".repeat(30_000);
        List<Row> rows = List.of(new Row("a", 1), new Row(huge, 1));
        Table<Row> table =
                new Table<>(Column.text("NAME", Row::name), Column.number("LAG", Row::count));
        assertThat(table.render(rows).lines())
                .containsExactly("NAME   LAG", "a        1", huge + "     1");
    }
}
