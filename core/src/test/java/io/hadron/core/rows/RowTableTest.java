package io.hadron.core.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RowTableTest {
    private final MemoryRows disk = new MemoryRows(RowBudget.UNLIMITED);

    /** The offsets that reads have passed, with or without a row. */
    private long passed;

    private final RowStore store =
            new RowStore() {
                @Override
                public byte[] get(byte[] key) {
                    return disk.get(key);
                }

                @Override
                public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
                    passed += RowBytes.parse(to).offset() - RowBytes.parse(from).offset();
                    disk.scan(from, to, visitor);
                }

                @Override
                public RowBudget budget() {
                    return disk.budget();
                }
            };
    private Rows rows = new Rows(store);
    private RowTable table = rows.queue();

    private void restart() {
        rows.checkpoint().writeTo(disk);
        ByteWriter out = new ByteWriter();
        table.write(out);
        rows = new Rows(store);
        table = rows.queue();
        table.read(new ByteReader(ByteBuffer.wrap(out.toBytes())));
    }

    @Test
    void answersLikeAMapBeforeDuringAndAfterEachWrite() {
        Random random = new Random(1);
        TreeMap<RowKey, byte[]> model = new TreeMap<>();
        for (int round = 0; round < 100; round++) {
            play(random, model);
            RowCheckpoint taken = rows.checkpoint();
            play(random, model);
            taken.writeTo(disk);
            play(random, model);
            taken.written();
            if (random.nextBoolean()) {
                restart();
                assertThat(disk.keys()).hasSize(model.size());
            }
        }
    }

    private void play(Random random, NavigableMap<RowKey, byte[]> model) {
        if (random.nextInt(20) == 0) {
            table.drop();
            model.clear();
        }
        boolean drains = random.nextInt(5) == 0;
        for (int left = random.nextInt(200); left > 0; left--) {
            RowKey key = drains && !model.isEmpty() ? model.firstKey() : key(random);
            assertThat(table.get(key)).isEqualTo(model.get(key));
            if (model.remove(key) != null) {
                table.delete(key);
            } else {
                model.put(key, new byte[random.nextInt(1_000)]);
                table.insert(key, model.get(key));
            }
            RowKey from = drains ? key : key(random);
            RowKey to = key(random);
            assertThat(table.ceiling(from, to))
                    .isEqualTo(model.headMap(to, false).ceilingKey(from));
            assertThat(table.isEmpty() ? null : table.first())
                    .isEqualTo(model.ceilingKey(RowKey.of(0)));
        }
    }

    private static RowKey key(Random random) {
        return new RowKey(random.nextInt(-1, 2), random.nextInt(2), 7L * random.nextInt(80));
    }

    @Test
    void aReadSkipsLongRangesOfDeletedRows() {
        LongStream.rangeClosed(0, 100_000)
                .forEach(i -> table.insert(RowKey.of(i), RowTable.NO_VALUE));
        LongStream.range(1, 100_000).forEach(i -> table.delete(RowKey.of(i)));
        restart();
        assertThat(table.ceiling(RowKey.of(1), RowKey.END)).isEqualTo(RowKey.of(100_000));
        assertThat(passed).isLessThan(20_000);
    }

    @Test
    void aRowUnderAnotherKeyIsDamage() {
        table.insert(RowKey.of(1), RowTable.NO_VALUE);
        table.insert(RowKey.of(2), RowTable.NO_VALUE);
        restart();
        disk.put(disk.keys().getLast(), disk.get(disk.keys().getFirst()));
        assertThatThrownBy(() -> table.get(RowKey.of(2))).isInstanceOf(DamagedRowException.class);
        assertThatThrownBy(() -> table.ceiling(RowKey.of(2), RowKey.END))
                .isInstanceOf(DamagedRowException.class);
    }

    @Test
    void aQueueDoesNotEndBeforeItsCount() {
        table.insert(RowKey.of(1), RowTable.NO_VALUE);
        table.insert(RowKey.of(2), RowTable.NO_VALUE);
        restart();
        disk.delete(disk.keys().getLast());
        assertThatThrownBy(() -> table.delete(RowKey.of(1)))
                .isInstanceOf(DamagedRowException.class);
    }
}
