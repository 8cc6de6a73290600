package io.hadron.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RowPrinterTest {
    private static String written(Format format) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (RowPrinter<ObjectNode> rows =
                new Output(out, format, false, false).printer(ObjectNode::toString)) {
            rows.write(Json.object().put("value", "Zürich \uD83D\uDE80"));
            rows.write(Json.object().set("value", Json.raw("1.10")));
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void eachRowHasALine() {
        assertThat(written(Format.NDJSON))
                .isEqualTo("{\"value\":\"Zürich \uD83D\uDE80\"}\n{\"value\":1.10}\n");
    }

    @Test
    void theRowsAreOneArray() {
        assertThat(written(Format.JSON))
                .isEqualTo("[\n{\"value\":\"Zürich \uD83D\uDE80\"},\n{\"value\":1.10}\n]\n");
    }
}
