package io.hadron.operations.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Pins the stored forms: later versions must read these bytes. */
class WorkerRecordsTest {
    private static final byte[] TASK =
            HexFormat.of()
                    .parseHex(
                            "010000000200000003000000016b0000000169000000010700000001390000000165");

    @Test
    void aTaskKeepsItsBytes() {
        Task task = new Task("k", "i", new byte[] {7}, new byte[] {'9'}, 2, 3, "e");
        assertThat(task.encode()).isEqualTo(TASK);
        assertThat(Task.decode(TASK)).usingRecursiveComparison().isEqualTo(task);
    }

    @Test
    void aCutTaskIsRefused() {
        for (int length = 0; length < TASK.length; length++) {
            byte[] cut = Arrays.copyOf(TASK, length);
            assertThatThrownBy(() -> Task.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aReportKeepsItsFields() {
        String stored =
                """
                {"version":1,"name":"w1","instance":"i","state":"ALIVE","slots":2,"running":1,"startedMs":3,\
                "labels":{"zone":"a"},"work":[{"kind":"Job","name":"j","id":4,"health":"RETRYING","error":"e",\
                "note":"n","records":5,"throttledMs":6,"lastProgressMs":7,"counters":{"c":8},\
                "tasks":[{"kind":"read","id":"t","checkpoint":"p","error":"f","runningMs":9}]}]}\
                """;
        assertThat(ReportJson.write(ReportJson.read(stored))).isEqualTo(stored);
        assertThatThrownBy(() -> ReportJson.read("{\"version\":2}"))
                .hasMessageContaining("newer format");
    }
}
