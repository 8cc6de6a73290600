package io.hadron.proto.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WorkIdsTest {
    private static final UUID ID = WorkIds.of("schedule", "nightly");
    private final List<RecordHeader> headers =
            new ArrayList<>(List.of(header(WorkIds.HEADER, "copied"), header("a", "b")));

    private static RecordHeader header(String name, String value) {
        return new RecordHeader(name, value.getBytes(UTF_8));
    }

    private @Nullable UUID read(long timestamp, String key, String value) {
        return WorkIds.read(timestamp, UTF_8.encode(key), UTF_8.encode(value), headers);
    }

    @Test
    void onlyTheStampedRecordHasTheId() {
        WorkIds.stamp(ID, 7, UTF_8.encode("k"), UTF_8.encode("v"), headers);
        assertThat(headers).extracting(RecordHeader::key).containsExactly("a", WorkIds.HEADER);
        assertThat(read(7, "k", "v")).isEqualTo(ID);
        assertThat(read(8, "k", "v")).isNull();
        assertThat(read(7, "l", "v")).isNull();
        assertThat(read(7, "k", "w")).isNull();
        assertThat(read(7, "kv", "")).isNull();
        headers.set(0, header("a", "c"));
        assertThat(read(7, "k", "v")).isNull();
    }

    @Test
    void theIdOfARecordReadsAsItsRecordId() {
        UUID id = Objects.requireNonNull(WorkIds.ofRecord(55, 3, 1));
        assertThat(id).hasToString("80000000-0000-0037-4003-000000000001");
        assertThat(WorkIds.text(id)).isEqualTo(Origins.recordId(55, 1));
        UUID largest = Objects.requireNonNull(WorkIds.ofRecord(Long.MAX_VALUE, 9_999, 1L << 47));
        assertThat(WorkIds.text(largest)).isEqualTo(Origins.recordId(Long.MAX_VALUE, 1L << 47));
        assertThat(WorkIds.text(ID)).isEqualTo(ID.toString());
        assertThat(WorkIds.ofRecord(0, 0, 1)).isNull();
        assertThat(WorkIds.ofRecord(55, -1, 1)).isNull();
        assertThat(WorkIds.ofRecord(55, 0, 1L << 48)).isNull();
    }

    @Test
    void aMalformedHeaderIsNoId() {
        for (String text : List.of("", "x".repeat(45), ID.toString())) {
            headers.add(header(WorkIds.HEADER, text));
            assertThat(read(7, "k", "v")).isNull();
        }
    }
}
