package io.hadron.operations.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BacklogTest {
    private final List<Long> found = new ArrayList<>();

    /** The stream never ends: each poll returns another record at once. */
    @Test
    void endsWhereTheStreamEndedWhenItBegan() {
        read(new Fake(Long.MAX_VALUE, 0), Map.of(0, 3L), Duration.ofSeconds(10));
        assertThat(found).containsExactly(0L, 1L, 2L);
    }

    @Test
    void takesAsLongAsRecordsCome() {
        read(new Fake(Long.MAX_VALUE, 0), Map.of(0, 10_000L), Duration.ZERO);
        assertThat(found).hasSize(10_000);
    }

    @Test
    void passesOffsetsWithoutRecordsAtTheEnd() {
        read(new Fake(2, 2), Map.of(0, 4L), Duration.ofSeconds(10));
        assertThat(found).containsExactly(0L, 1L);
    }

    @Test
    void failsIfItsEndIsNotReached() {
        assertThatThrownBy(() -> read(new Fake(2, 0), Map.of(0, 4L, 1, 7L), Duration.ofMillis(5)))
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(FailureKind.UNAVAILABLE))
                .hasMessage("not all of orders was read: no record came from partition 0 for 5 ms");
        assertThat(found).containsExactly(0L, 1L);
    }

    /** Progress on other partitions must not hide that one partition is stuck. */
    @Test
    void failsIfOnePartitionStandsStill() {
        assertThatThrownBy(() ->
                        read(
                                new Fake(Long.MAX_VALUE, 0),
                                Map.of(0, 2L, 1, 7L),
                                Duration.ofMillis(5)))
                .hasMessageContaining("partition 1");
    }

    private void read(Reader reader, Map<Integer, Long> ends, Duration patience) {
        new Backlog("orders", ends, patience).read(reader, message -> found.add(message.offset()));
    }

    /**
     * A reader of partition 0. Returns some records, then skips offsets without records, then
     * returns nothing more.
     */
    private static final class Fake implements Reader {
        private final long records;
        private final long marks;
        private long next;

        private Fake(long records, long marks) {
            this.records = records;
            this.marks = marks;
        }

        @Override
        public @Nullable Message poll(Duration timeout) {
            if (next < records) {
                return new Numbered(next++);
            }
            next = records + marks;
            return null;
        }

        @Override
        public boolean caughtUp() {
            return next >= records;
        }

        @Override
        public long position(int partition) {
            return partition == 0 ? next : 0;
        }

        @Override
        public Iterator<Message> iterator() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private record Numbered(long offset) implements Message {
        @Override
        public String stream() {
            return "orders";
        }

        @Override
        public int partition() {
            return 0;
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public long timestamp() {
            return 0;
        }

        @Override
        public @Nullable ByteBuffer keyBuffer() {
            return null;
        }

        @Override
        public @Nullable ByteBuffer valueBuffer() {
            return null;
        }

        @Override
        public List<RecordHeader> headers() {
            return List.of();
        }
    }
}
