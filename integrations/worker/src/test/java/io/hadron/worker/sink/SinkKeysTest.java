package io.hadron.worker.sink;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import io.hadron.client.internal.net.SingleRecords;
import io.hadron.plugin.Context;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.WorkIds;
import io.hadron.worker.program.FakeContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The keys of records that Hadron has made again, or has parked. */
class SinkKeysTest {
    private static final UUID WORK = WorkIds.of("test");

    private final Context context = FakeContext.of(Map.of());

    private static Message record(String stream, long origin, List<RecordHeader> headers) {
        return SingleRecords.read(
                BatchBuilder.single(1, null, null, headers), stream, 0, 5, origin);
    }

    private String keyAfterParking(String marks) {
        List<RecordHeader> headers = new ArrayList<>();
        for (String mark : marks.split(" ")) {
            String[] parts = mark.split("=");
            headers.add(
                    new RecordHeader(
                            "hadron-dl-" + parts[0], parts[1].getBytes(StandardCharsets.UTF_8)));
        }
        return context.idempotencyKey(Retried.of(record("a/tasks", 9, headers)));
    }

    @Test
    void anOutputThatIsMadeAgainKeepsItsKey() {
        List<RecordHeader> headers = new ArrayList<>();
        WorkIds.stamp(WORK, 1, null, null, headers);

        assertThat(List.of(record("a/in", 7, headers), record("a/in", 8, headers)))
                .map(context::idempotencyKey)
                .containsOnly("hook/" + WORK);
    }

    @Test
    void aRedrivenRecordHasTheKeyOfItsOriginalAlsoWhenParked() {
        UUID original = Objects.requireNonNull(WorkIds.ofRecord(7, 0, 5));
        List<RecordHeader> headers = new ArrayList<>();
        WorkIds.stamp(original, 1, null, null, headers);
        String key = context.idempotencyKey(record("a/in", 7, List.of()));

        assertThat(context.idempotencyKey(record("a/in", 8, headers))).isEqualTo(key);
        assertThat(keyAfterParking("stream=a/in partition=0 offset=9 origin=8 work=" + original))
                .isEqualTo(key);
    }

    @Test
    void onlyTheFirstParkingNamesTheRecord() {
        String first = "stream=a/in partition=1 offset=2";
        String second = " stream=a/tasks partition=0 offset=3 origin=9 work=other";

        assertThat(keyAfterParking(first + second)).isEqualTo("a/in/1/2");
        assertThat(keyAfterParking(first + " origin=f" + second))
                .isEqualTo("hook/000000000000000f-2");
        assertThat(keyAfterParking(first + " origin=f work=" + WORK + second))
                .isEqualTo("hook/" + WORK);
    }
}
