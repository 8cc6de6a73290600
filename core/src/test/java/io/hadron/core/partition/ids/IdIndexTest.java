package io.hadron.core.partition.ids;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.StateTable;
import io.hadron.core.model.Dedupe;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IdIndexTest {
    /** The stored rows, which a restart reads in the order of the store. */
    private static final class Rows implements StateTable {
        private final TreeMap<Long, byte[]> rows = new TreeMap<>(Long::compareUnsigned);

        @Override
        public byte[] get(long key) {
            return rows.get(key);
        }

        @Override
        public void put(long key, byte[] value) {
            rows.put(key, value);
        }

        @Override
        public void delete(long key) {
            rows.remove(key);
        }

        IdIndex load(Dedupe.IdKind kind) {
            IdIndex index = IdIndex.create(kind, this);
            rows.forEach(index::restore);
            return index;
        }

        long bytes() {
            return rows.values().stream().mapToLong(value -> value.length + 16).sum();
        }
    }

    private final Rows rows = new Rows();

    private static RecordId id(Dedupe.IdKind kind, long number) {
        // Few different low bits, so that probes collide.
        return kind == Dedupe.IdKind.INTEGER
                ? RecordId.ofInteger(number)
                : new RecordId(number, (number * 0x9E3779B97F4A7C15L) >>> 50);
    }

    @ParameterizedTest
    @EnumSource(Dedupe.IdKind.class)
    void itAgreesWithAMapThroughCutsDropsRestartsAndExpiry(Dedupe.IdKind kind) {
        Random random = new Random(7);
        IdIndex index = IdIndex.create(kind, rows);
        Map<Long, Long> model = new HashMap<>();
        long end = 0;
        long next = 0;
        for (int step = 0; step < 60_000; step++) {
            int roll = random.nextInt(1_000);
            if (roll < 990) {
                long number =
                        roll < 500
                                ? next++
                                : roll < 600
                                        ? (next += 2)
                                        : Math.max(0, next - random.nextInt(3_000));
                index.add(id(kind, number), end, number, step);
                model.put(number, end++);
            } else if (roll < 996) {
                long from = Math.max(0, end - random.nextInt(200));
                long to = roll < 993 ? Long.MAX_VALUE : from + random.nextInt(30);
                index.remove(from, to);
                model.values().removeIf(offset -> offset >= from && offset < to);
                end = to == Long.MAX_VALUE ? from : end;
            } else if (roll < 998) {
                index.expire(step - 30_000, 8_000);
            } else {
                index.store();
                index = rows.load(kind);
            }
            if (step % 3_000 == 0) {
                compare(kind, index, model, next);
            }
        }
        assertThat(index.floor()).isPositive();
        assertThat(index.entries()).isBetween(8_000L, 10_000L);
    }

    private static void compare(
            Dedupe.IdKind kind, IdIndex index, Map<Long, Long> model, long highest) {
        for (long number = 0; number <= highest; number++) {
            long found = index.find(id(kind, number));
            long expected = model.getOrDefault(number, IdIndex.ABSENT);
            // The timestamp of each record is its number.
            boolean forgotten = found == IdIndex.ABSENT && number <= index.floor();
            if (!forgotten && found != expected) {
                throw new AssertionError(
                        "id " + number + " is at " + found + ", not at " + expected);
            }
        }
    }

    @Test
    @Tag("slow")
    void tenMillionIntegersWithOnePercentLateTakeLessThanFourMebibytes() {
        IdIndex index = IdIndex.create(Dedupe.IdKind.INTEGER, rows);
        Random random = new Random(1);
        PriorityQueue<long[]> late =
                new PriorityQueue<>(Comparator.comparingLong(entry -> entry[0]));
        long offset = 0;
        for (long number = 0; number < 10_000_000; number++) {
            if (random.nextInt(100) == 0) {
                late.add(new long[] {number + 1 + random.nextInt(1_000), number});
            } else {
                index.add(RecordId.ofInteger(number), offset++, 0, 0);
            }
            while (!late.isEmpty() && late.peek()[0] <= number) {
                index.add(RecordId.ofInteger(late.remove()[1]), offset++, 0, 0);
            }
        }
        index.store();
        assertThat(index.entries()).isGreaterThan(200_000);
        assertThat(index.bytes()).isLessThan(4 << 20);
        assertThat(rows.bytes()).isLessThan(4 << 20);
    }

    @Test
    void aGapStaysOpenUntilTheHorizonHasPassed() {
        IdIndex index = IdIndex.create(Dedupe.IdKind.INTEGER, rows);
        batch(7L, 6L).addTo(index, 0, 1_000);
        index.expire(1_000, 100);
        assertThat(batch(5L).judge(index)).isEmpty();
        assertThat(batch(6L, 8L, 8L, null).judge(index))
                .containsExactly(
                        new BatchIds.Verdict.Stored(0, 1),
                        new BatchIds.Verdict.Repeated(2, 1),
                        new BatchIds.Verdict.Missing(3));
        index.expire(1_001, 100);
        index.store();
        assertThat(batch(5L, 7L, 8L).judge(rows.load(Dedupe.IdKind.INTEGER)))
                .containsExactly(new BatchIds.Verdict.TooOld(0), new BatchIds.Verdict.TooOld(1));
    }

    @Test
    void aForgottenTextFromTheFutureLocksNoNewRecordOut() {
        IdIndex index = IdIndex.create(Dedupe.IdKind.TEXT, rows);
        index.add(new RecordId(1, 1), 0, 9_000, 1_000);
        index.expire(2_000, 100);
        assertThat(index.isTooOld(new RecordId(2, 2), 1_999)).isTrue();
        assertThat(index.isTooOld(new RecordId(2, 2), 2_000)).isFalse();
    }

    @Test
    void theStoredRowsNeverChange() {
        IdIndex integers = IdIndex.create(Dedupe.IdKind.INTEGER, rows);
        batch(6L, 7L, 5L).addTo(integers, 1, 9);
        integers.store();
        assertThat(HexFormat.of().formatHex(rows.get(0)))
                .isEqualTo(
                        "0000000000000009" + "0000000000000004" + "00000002" + "050106" + "000205");
        IdIndex texts = IdIndex.create(Dedupe.IdKind.TEXT, rows);
        texts.add(new RecordId(3, 4), 5, 2, 1);
        texts.store();
        assertThat(rows.get(0))
                .isEqualTo(
                        ByteBuffer.allocate(40)
                                .putLong(1)
                                .putLong(2)
                                .putLong(3)
                                .putLong(4)
                                .putLong(5)
                                .array());
    }

    private static BatchIds batch(Long... numbers) {
        BatchIds ids = new BatchIds(numbers.length);
        for (Long number : numbers) {
            ids.add(number == null ? null : RecordId.ofInteger(number), 0);
        }
        return ids;
    }

    @ParameterizedTest
    @EnumSource(Dedupe.IdKind.class)
    void aCopyInPagesHasExactlyTheIdsBelowItsEnd(Dedupe.IdKind kind) {
        List<Long> blocks = new ArrayList<>(LongStream.range(0, 1_000).boxed().toList());
        Collections.shuffle(blocks, new Random(3));
        IdIndex source = IdIndex.create(kind, new Rows());
        for (int offset = 0; offset < 5_000; offset++) {
            source.add(id(kind, blocks.get(offset / 5) * 5 + offset % 5), offset, 0, 0);
        }
        source.remove(101, 113);
        IdIndex copy = IdIndex.create(kind, rows);
        long end = 4_002;
        for (long at = 0; at < end; ) {
            List<IdRun> page = source.between(at, end, 70);
            assertThat(page).hasSizeBetween(1, 70);
            page.forEach(run -> copy.add(run, 0));
            at = page.getLast().end();
        }
        copy.store();
        IdIndex loaded = rows.load(kind);
        for (long number = 0; number < 5_000; number++) {
            long offset = source.find(id(kind, number));
            assertThat(loaded.find(id(kind, number)))
                    .isEqualTo(offset < end ? offset : IdIndex.ABSENT);
        }
    }

    @ParameterizedTest
    @EnumSource(Dedupe.IdKind.class)
    void aCopiedFloorOutlastsTheExpiryOfLowerIds(Dedupe.IdKind kind) {
        IdIndex index = IdIndex.create(kind, rows);
        index.add(id(kind, 1), 0, 1, 1);
        index.raiseFloor(50);
        index.raiseFloor(20);
        index.expire(10, 0);
        index.store();
        assertThat(rows.load(kind).floor()).isEqualTo(50);
    }
}
