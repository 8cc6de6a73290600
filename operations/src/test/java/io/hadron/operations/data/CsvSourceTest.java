package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvSourceTest {
    private static List<String> notices(String csv) {
        List<String> said = new ArrayList<>();
        CsvSource rows =
                new CsvSource(
                        new LineReader(new ByteArrayInputStream(csv.getBytes(UTF_8)), 1_000),
                        1_000,
                        json -> Event.record(null, json),
                        0,
                        said::add);
        while (rows.next() != null) {
            // Only the notices count.
        }
        return said;
    }

    @Test
    void aCommentWithAsManyColumnsAsTheRowsIsNamed() {
        assertThat(notices("id,name\n1,a\n# checked,\n# again,\n"))
                .singleElement()
                .asString()
                .startsWith("Line 3 looks like a comment");
        assertThat(notices("#exported today, at noon\nid,name\n1,a\n"))
                .singleElement()
                .asString()
                .startsWith("Line 1 looks like a comment");
        assertThat(notices("#,colour\n#1,#ff0000\n")).isEmpty();
    }
}
