package io.hadron.operations.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The bytes are stored in users' clusters, and never change. */
class JobRecordsTest {
    private static byte[] pinned(Event event, String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        assertThat(event.value()).isEqualTo(bytes);
        return bytes;
    }

    @Test
    void marksKeepTheirBytes() {
        assertThat(
                        JobListed.decode(pinned(new JobListed(5).event(), "01 0000000000000005"))
                                .total())
                .isEqualTo(5);
        Map.of(
                        JobEnd.cancelled(7),
                        "01 000943414e43454c4c4544 0000000000000007 0000",
                        JobEnd.failed(7, "x"),
                        "01 00054552524f52 0000000000000007 000178",
                        JobEnd.done(
                                7,
                                new StoredResult(
                                        StoredResult.Form.JSON, 2, new byte[0], List.of(9L))),
                        "01 0004444f4e45 0000000000000007 0000 00044a534f4e 00000002 0001 0000000000000009")
                .forEach(
                        (end, hex) -> pinned(JobEnd.decode(pinned(end.event(), hex)).event(), hex));
    }

    @Test
    void aResultKeepsItsBytes() {
        String hex = "01 0000000000000003 000161 000177 000454455854 00000001 0000 78";
        TaskResult result =
                new TaskResult(
                        3,
                        "a",
                        "w",
                        new StoredResult(StoredResult.Form.TEXT, 1, new byte[] {'x'}, List.of()));
        pinned(TaskResult.decode(pinned(result.event(), hex)).event(), hex);
    }

    @Test
    void aNewerOrTornRecordIsRefused() {
        for (byte[] record :
                List.of(new byte[0], new byte[] {1, 0}, new byte[] {2, 0, 0, 0, 0, 0, 0, 0, 5})) {
            assertThatThrownBy(() -> JobListed.decode(record)).hasMessageContaining("format");
        }
    }
}
