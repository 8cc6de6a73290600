package io.hadron.core.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PagedBitsTest {
    private static final int SPAN = 200_000;

    private final MemoryTable table = new MemoryTable();

    @Test
    void agreesWithABitSetThroughEvictionsAndRestarts() {
        Random random = new Random(1);
        BitSet model = new BitSet();
        PagedBits bits = table.pages();
        for (int step = 0; step < 3_000; step++) {
            int at = random.nextInt(SPAN);
            assertThat(bits.contains(at)).isEqualTo(model.get(at));
            assertThat(bits.nextAbsent(at)).isEqualTo(model.nextClearBit(at));
            assertThat(bits.countFrom(at)).isEqualTo(model.get(at, 2 * SPAN).cardinality());
            switch (random.nextInt(8)) {
                case 0 -> bits.store();
                case 1, 2 -> bits.evict();
                case 3 -> {
                    bits.store();
                    bits = table.pages();
                }
                default -> {
                    int to = at + 1 + random.nextInt(random.nextInt(300) == 0 ? 50_000 : 30);
                    bits.add(at, to);
                    model.set(at, to);
                }
            }
        }
    }

    @Test
    void unusedPagesLeaveMemoryAndForgottenOnesTheTable() {
        PagedBits bits = table.pages();
        bits.add(5, 6);
        bits.add(SPAN, SPAN + 1);
        bits.store();
        bits.evict();
        bits.evict();
        assertThat(bits.contains(5)).isTrue();
        assertThat(table.reads).isEqualTo(1);
        assertThat(bits.forgetBelow(SPAN)).isTrue();
        bits.store();
        assertThat(table.rows).hasSize(1);
        assertThat(bits.contains(SPAN)).isTrue();
    }
}
