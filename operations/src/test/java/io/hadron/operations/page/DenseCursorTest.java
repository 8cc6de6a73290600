package io.hadron.operations.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ReadMemory;
import io.hadron.client.StartAt;
import io.hadron.operations.LocalCall;
import io.hadron.operations.data.RecordFilter;
import io.hadron.operations.data.RecordJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DenseCursorTest {
    private static final String STREAM = "default/dense";

    @AutoClose private final LocalCall call = LocalCall.start();

    @BeforeEach
    void create() {
        call.client().applyYaml("{kind: Stream, metadata: {name: dense}, spec: {offsets: dense}}");
    }

    @Test
    void aFollowerGoesOnBehindAStandInThatBeginsATerm() {
        call.client().publish(STREAM, LocalCall.record("x".repeat(100_000)));
        Cursor cursor;
        try (Follower follower = follower(null)) {
            assertThat(follower.poll(call.timeout(), new RecordJson(false))).isNotNull();
            cursor = follower.cursor();
        }
        call.client().publish(STREAM, LocalCall.record("small"));
        try (Follower follower = follower(cursor)) {
            assertThat(follower.poll(call.timeout(), new RecordJson(false))).isNotNull();
            assertThat(follower.cursor().ranges.getFirst().from()).isEqualTo(2);
        }
    }

    @Test
    void aNewFollowerBeginsBehindDeletedRecords() {
        call.client().publish(STREAM, LocalCall.record("gone"));
        assertThat(call.admin().trim(STREAM, 0, 1)).isOne();
        try (Follower follower = follower(null)) {
            assertThat(follower.cursor().ranges.getFirst().from()).isOne();
        }
    }

    private Follower follower(@Nullable Cursor cursor) {
        return new Follower(
                call,
                new Selection(STREAM, null, StartAt.first(), cursor, RecordFilter.ALL, 10),
                new SmallBatches());
    }

    private record SmallBatches() implements ReadMemory {
        @Override
        public int largestBatch() {
            return 1_000;
        }

        @Override
        public boolean tryTake(long bytes) {
            return true;
        }

        @Override
        public void give(long bytes) {}
    }
}
