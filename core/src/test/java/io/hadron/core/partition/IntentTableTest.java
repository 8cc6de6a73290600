package io.hadron.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.machine.MemoryTable;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IntentTableTest {
    private static final Intent FIRST = new Intent(7, 10, 13, 0);
    private static final Intent SECOND = new Intent(8, 13, 15, 0);

    private final MemoryTable open = new MemoryTable();
    private final MemoryTable dropped = new MemoryTable();
    private final MemoryTable markers = new MemoryTable();
    private IntentTable table = new IntentTable(open, dropped.pages(), markers.pages(), 0);

    @BeforeEach
    void append() {
        table.appended(FIRST);
        table.appended(SECOND);
    }

    private void restartAt(long committedEnd) {
        table.store(committedEnd);
        table = new IntentTable(open, dropped.pages(), markers.pages(), committedEnd);
        open.rows.forEach(table::restore);
    }

    @Test
    void theFirstMarkerDecides() {
        assertThat(table.marked(15, new Marker(List.of(10L), List.of(13L))))
                .containsExactly(FIRST, SECOND);
        assertThat(table.marked(16, new Marker(List.of(13L), List.of(10L)))).isEmpty();
        restartAt(17);
        assertThat(table.isDropped(12)).isFalse();
        assertThat(table.isDropped(14)).isTrue();
        assertThat(table.hiddenFrom(0)).isEqualTo(4);
        assertThat(table.nextUnhidden(13)).isEqualTo(17);
    }

    @Test
    void aShownIntentStaysOpenUntilItsMarker() {
        table.show(FIRST);
        assertThat(table.decidedEnd(0)).isEqualTo(13);
        restartAt(15);
        assertThat(table.undecidedAt(11)).isEqualTo(FIRST);
        table.marked(15, new Marker(List.of(10L), List.of()));
        restartAt(16);
        assertThat(table.transactions()).containsExactly(8L);
    }

    @Test
    void anUncommittedIntentIsNotStored() {
        restartAt(13);
        assertThat(table.open().values()).containsExactly(FIRST);
    }

    @Test
    void aForgottenDropNeverPassesForACommit() {
        table.marked(15, new Marker(List.of(), List.of(10L, 13L)));
        restartAt(16);
        table.trimmed(20_000);
        restartAt(30_000);
        assertThat(dropped.rows).isEmpty();
        assertThat(table.floor()).isEqualTo(20_000);
        assertThat(table.isDropped(10)).isTrue();
    }

    @Test
    void theBytesOfAMarkerNeverChange() {
        Marker marker = new Marker(List.of(1L), List.of(0L));
        assertThat(HexFormat.of().formatHex(marker.encode()))
                .isEqualTo("0000000000000001ffffffffffffffff");
        assertThat(Marker.decode(ByteBuffer.wrap(marker.encode()))).isEqualTo(marker);
    }
}
