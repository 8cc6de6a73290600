package io.hadron.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.MemoryTable;
import io.hadron.core.machine.PagedBits;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.Memberships.Membership;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class MembershipsTest {
    private static final long ID = 1L << 61 | 1L << 51;
    private static final ProducerEpoch PRODUCER = new ProducerEpoch(ID, 3);
    private static final KafkaMarker MARKER = new KafkaMarker(PRODUCER, 10, true);
    private static final long HOUR_MS = 3_600_000;

    private final MemoryTable stored = new MemoryTable();
    private final LastMarkers ended = new LastMarkers(stored);
    private final Memberships memberships = new Memberships(ended);

    private boolean joins(long number) {
        memberships.joined(new Membership("sink", PRODUCER, number));
        return memberships.of(PRODUCER) != null;
    }

    @Test
    void lateAnswersAndMarkersHaveNoEffect() {
        assertThat(joins(10)).isTrue();
        assertThat(memberships.of(new ProducerEpoch(ID, 2))).isNull();
        assertThat(memberships.end(MARKER)).isTrue();
        assertThat(joins(10)).as("while the marker is under way").isFalse();
        ended.committed(MARKER, 0);
        memberships.committed(MARKER);
        assertThat(joins(10)).isFalse();
        assertThat(joins(11)).isTrue();
        assertThat(memberships.end(MARKER)).isFalse();
        assertThat(memberships.of(PRODUCER)).isNotNull();
    }

    @Test
    void theLastMarkerIsStoredUntilItsProducerIsIdle() {
        ended.committed(MARKER, 0);
        ended.store();
        assertThat(HexFormat.of().formatHex(stored.get(ID)))
                .isEqualTo("2008000000000000" + "0003" + "000000000000000a" + "01");
        LastMarkers loaded = new LastMarkers(stored);
        stored.rows.values().forEach(row -> loaded.restore(row, 0));
        loaded.expire(HOUR_MS, true, _ -> false);
        loaded.expire(7 * 24 * HOUR_MS, false, _ -> false);
        loaded.expire(Long.MAX_VALUE, true, _ -> true);
        assertThat(loaded.of(ID)).isEqualTo(MARKER);
        loaded.expire(HOUR_MS + 1, true, _ -> false);
        loaded.store();
        assertThat(stored.rows).isEmpty();
    }

    @Test
    void aCommitKeepsOnlyTheEarlierIntentsOfItsEpoch() {
        IntentTable before = intents(0);
        before.appended(new Intent(ID, 1, 2, 2));
        before.appended(new Intent(ID, 2, 3, 3));
        before.store(3);
        IntentTable intents = intents(3);
        stored.rows.forEach(intents::restore);
        intents.appended(new Intent(ID, 4, 5, 3));
        assertThat(intents.marked(3, MARKER)).hasSize(2);
        assertThat(intents.nextUnhidden(1)).isEqualTo(2);
        assertThat(intents.open()).containsOnlyKeys(4L);
    }

    private IntentTable intents(long storedEnd) {
        return new IntentTable(
                stored,
                new PagedBits(new MemoryTable()),
                new PagedBits(new MemoryTable()),
                storedEnd);
    }
}
