package io.hadron.core.pipeline.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.state.input.TriggerIds;
import io.hadron.core.rows.Rows;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TriggerIdsTest {
    private final TriggerIds ids = new TriggerIds(Rows.none());

    private static boolean add(TriggerIds to, long key, long id, long atMs) {
        return to.add(new InputEvent(0, 1, 0, 0, false, 0, key, id, null), atMs, 3_200);
    }

    @Test
    void onlyTheSameIdWithTheSameKeyIsARepeat() {
        assertThat(
                        List.of(
                                add(ids, 8, 1, 0),
                                add(ids, 8, 1, 0),
                                add(ids, 16, 1, 0),
                                add(ids, 8, 0, 0),
                                add(ids, 8, 0, 0)))
                .containsExactly(true, false, true, true, true);
    }

    @Test
    void idsAreForgottenByTheTimeOfTheirSegment() {
        add(ids, 0, 1, 1_000);
        add(ids, 0, 3, 1_100);
        add(ids, 0, 5, 1_101);
        assertThat(ids.oldestMs()).isEqualTo(1_100);
        ids.forgetOldest(true);
        assertThat(ids.evictedMs()).isEqualTo(1_100);
        assertThat(List.of(add(ids, 0, 3, 1_200), add(ids, 0, 5, 1_200)))
                .containsExactly(true, false);
    }

    @Test
    void manyIdsPassASnapshotInEightBytesEach() {
        long[] all = new Random(1).longs(50_000).toArray();
        assertThat(Arrays.stream(all).allMatch(id -> add(ids, 0, id, 0))).isTrue();
        ByteWriter out = new ByteWriter();
        ids.write(out);
        TriggerIds read = new TriggerIds(Rows.none());
        read.read(new ByteReader(ByteBuffer.wrap(out.toBytes())));
        assertThat(out.size()).isLessThan(8 * all.length);
        assertThat(Arrays.stream(all).noneMatch(id -> add(read, 0, id, 0))).isTrue();
    }

    @Test
    void manyIdsStayKnownWhileOlderOnesAreForgotten() {
        long[] all = new Random(2).longs(60_000).toArray();
        for (int i = 0; i < all.length; i++) {
            assertThat(add(ids, 0, all[i], i / 10_000 * 1_000L)).isTrue();
        }
        assertThat(Arrays.stream(all).allMatch(id -> ids.has(id, 0))).isTrue();

        ids.forgetOldest(false);

        assertThat(Arrays.stream(all).filter(id -> ids.has(id, 0)).toArray())
                .isEqualTo(Arrays.copyOfRange(all, 10_000, all.length));
    }

    @Test
    void keysThatMoreOrOtherPartitionsWouldMoveAreNoticed() {
        for (int hash : new int[] {1, 13, 7}) {
            ids.add(
                    new InputEvent(0, InputEvent.hash(hash, 0), 0, 0, false, 0, 0, hash, null),
                    0,
                    1);
        }
        assertThat(
                        List.of(
                                ids.hasGuests(1, 2),
                                ids.hasGuests(1, 6),
                                ids.hasGuests(1, 4),
                                ids.hasGuests(0, 2)))
                .containsExactly(false, false, true, true);
    }
}
