package io.hadron.operations.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.ReadMemory;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordCopy;
import io.hadron.operations.data.RecordFilter;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.proto.batch.Compression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PageSearchTest {
    private static final String STREAM = "default/wide";

    private static final class SmallMemory implements ReadMemory {
        long used;
        final AtomicInteger refusals = new AtomicInteger();

        @Override
        public int largestBatch() {
            return 1 << 20;
        }

        @Override
        public synchronized boolean tryTake(long bytes) {
            boolean fits = used + bytes <= 100_000;
            used += fits ? bytes : 0;
            refusals.addAndGet(fits ? 0 : 1);
            return fits;
        }

        @Override
        public synchronized void give(long bytes) {
            used -= bytes;
        }
    }

    /** Publishes the numbers from 0 as keys, each record in a batch of its own. */
    private static void fill(LocalCall call, int records, int bytes, Compression compression) {
        call.client().applyYaml("{kind: Stream, metadata: {name: wide}, spec: {partitions: 4}}");
        Random random = new Random(3);
        try (Publisher publisher =
                call.client()
                        .publisher(
                                STREAM, PublisherOptions.defaults().withCompression(compression))) {
            for (int i = 0; i < records; i++) {
                publisher.publish(
                        Event.record("" + i, "x".repeat(bytes))
                                .partition(random.nextInt(4))
                                .timestamp(1_700_000_000_000L + random.nextInt(50)));
            }
        }
    }

    @Test
    void pagesThatRunOutOfTimeMissAndRepeatNothing() {
        try (LocalCall call = LocalCall.start()) {
            fill(call, 40, 1, Compression.NONE);
            for (long tickMs : List.of(6_000L, 300L)) {
                for (boolean backwards : List.of(false, true)) {
                    AtomicLong clock = new AtomicLong();
                    List<Page> pages = new ArrayList<>();
                    Cursor cursor = null;
                    do {
                        Effort effort =
                                new Effort(
                                        new SmallMemory(),
                                        () -> clock.addAndGet(tickMs * 1_000_000),
                                        () -> true);
                        Page page =
                                PageSearch.read(
                                        call,
                                        new Selection(
                                                STREAM,
                                                null,
                                                StartAt.first(),
                                                cursor,
                                                new RecordFilter(null, null, "7", null),
                                                RecordCopy.WHOLE),
                                        backwards,
                                        10,
                                        effort);
                        pages.add(page);
                        cursor = page.next() == null ? null : Cursor.parse(page.next().text());
                    } while (cursor != null);
                    assertThat(pages)
                            .hasSizeGreaterThan(1)
                            .flatMap(Page::records)
                            .map(Message::keyText)
                            .containsExactlyInAnyOrder("7", "17", "27", "37");
                    assertThat(pages.stream().mapToLong(page -> page.progress().scanned()).sum())
                            .isEqualTo(40);
                }
            }
        }
    }

    @Test
    void aReaderWaitsForSharedMemoryAndReturnsIt() {
        for (Compression compression : List.of(Compression.NONE, Compression.ZSTD)) {
            try (LocalCall call = LocalCall.start()) {
                fill(call, 20, 30_000, compression);
                SmallMemory memory = new SmallMemory();
                memory.tryTake(90_000);
                try (Reader reader =
                        call.client().reader(STREAM).bufferBytes(64 << 10).memory(memory).open()) {
                    while (memory.refusals.get() == 0) {
                        assertThat(reader.poll(Duration.ofMillis(10))).isNull();
                    }
                    memory.give(90_000);
                    assertThat(Stream.generate(() -> reader.poll(call.timeout())).limit(20))
                            .map(Message::keyText)
                            .doesNotHaveDuplicates();
                }
                assertThat(memory.used).isZero();
            }
        }
    }

    @Test
    void aCursorHasAtMost256Partitions() {
        List<Range> ranges =
                IntStream.range(0, 257)
                        .mapToObj(i -> new Range(i, 1L << 40, i % 2 == 0 ? Range.OPEN : 1L << 41))
                        .toList();
        String text = new Cursor(-1, false, 0, ranges.subList(0, 256), Map.of()).text();
        assertThat(text).hasSizeLessThan(4_096);
        assertThat(Cursor.parse(text).ranges).isEqualTo(ranges.subList(0, 256));
        assertThatThrownBy(new Cursor(1, false, 0, ranges, Map.of())::text)
                .isInstanceOfSatisfying(
                        OperationFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(FailureKind.USAGE));
    }

    @Test
    void batchesLeaveRoomForTheCopyOfARecord() {
        Effort effort = new Effort(new SmallMemory(), () -> 0, () -> true);
        assertThat(Stream.generate(() -> effort.memory().tryTake(30_000)).limit(3))
                .containsExactly(true, true, false);
        assertThat(effort.tryHold(30_000)).isTrue();
    }

    @Test
    void aFollowerWaitsForTheMemoryOfManyHeaders() {
        try (LocalCall call = LocalCall.start()) {
            fill(call, 0, 0, Compression.NONE);
            Event event = Event.record("k", "v");
            for (int i = 0; i < 400; i++) {
                event = event.header("h" + i, "");
            }
            try (Publisher publisher = call.client().publisher(STREAM)) {
                publisher.publish(event);
            }
            SmallMemory memory = new SmallMemory();
            memory.tryTake(50_000);
            Selection all =
                    new Selection(
                            STREAM,
                            null,
                            StartAt.first(),
                            null,
                            RecordFilter.ALL,
                            RecordCopy.WHOLE);
            try (Follower follower = new Follower(call, all, memory)) {
                Supplier<RecordPreview> next =
                        () -> follower.poll(Duration.ofMillis(10), new RecordJson(false));
                while (memory.refusals.get() == 0) {
                    assertThat(next.get()).isNull();
                }
                memory.give(50_000);
                assertThat(
                                Stream.generate(next)
                                        .filter(Objects::nonNull)
                                        .findFirst()
                                        .orElseThrow()
                                        .record()
                                        .contents()
                                        .headers())
                        .hasSize(400);
            }
            assertThat(memory.used).isZero();
        }
    }
}
