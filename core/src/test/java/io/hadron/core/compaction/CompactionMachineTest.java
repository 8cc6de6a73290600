package io.hadron.core.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.compaction.CompactionMachine.Log;
import io.hadron.core.fields.TopicSegments;
import io.hadron.core.model.Retention;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactionMachineTest {
    private static final Retention TIMES =
            Retention.UNLIMITED.compacted(Duration.ofSeconds(8), Duration.ofSeconds(80));
    private static final long NONE = Long.MAX_VALUE;

    private final CompactionMachine machine = new CompactionMachine();

    private void tick(long end, long ms) {
        machine.tick(end, TIMES, ms);
    }

    @Test
    void aPassWaitsForEnoughBytesOrForTheTombstoneTime() {
        machine.finished(new CleanPart(0, 10, 500, 5, NONE, false));
        tick(20, 0);
        tick(20, 8_000);
        assertThat(machine.plan(new Log(0, 20, 20, 999), 100))
                .as("less than the cleaned bytes")
                .isNull();
        assertThat(machine.plan(new Log(0, 20, 20, 1_000), 501))
                .as("less than the minimum")
                .isNull();
        assertThat(machine.plan(new Log(0, 90, 90, 2_000), 100)).as("mostly too young").isNull();
        assertThat(machine.plan(new Log(0, 20, 20, 1_000), 100))
                .isEqualTo(new PassPlan(0, 10, 20, 0));
        tick(20, 80_000);
        assertThat(machine.plan(new Log(0, 15, 20, 501), 100))
                .isEqualTo(new PassPlan(0, 10, 15, 0));
    }

    @Test
    void aPassBeginsOnceKafkaWouldCloseASegmentOfADirtyLog() {
        var segments = new TopicSegments(Duration.ofSeconds(16), 400, 0.1);
        machine.finished(new CleanPart(0, 10, 900, 5, NONE, false));
        for (long ms : List.of(0L, 15_999L)) {
            tick(20, ms);
            machine.followSegments(segments, 20, ms);
        }
        assertThat(machine.plan(new Log(0, 20, 20, 1_299), 1_000))
                .as("the segment is open")
                .isNull();
        assertThat(machine.plan(new Log(0, 20, 20, 1_300), 1_000)).as("it is full").isNotNull();
        machine.followSegments(segments, 20, 16_000);
        assertThat(machine.plan(new Log(0, 20, 20, 999), 1_000)).as("below the ratio").isNull();
        assertThat(machine.plan(new Log(0, 20, 20, 1_001), 1_000))
                .isEqualTo(new PassPlan(0, 10, 20, 0));
        machine.followSegments(null, 20, 16_000);
        assertThat(machine.plan(new Log(0, 20, 20, 1_001), 1_000))
                .as("the configs are gone")
                .isNull();
    }

    @Test
    void compactWithinStartsAPassBeforeTheTombstoneTime() {
        Retention times = TIMES.withCompactWithin(Duration.ofSeconds(16));
        Log small = new Log(0, 20, 20, 50);
        machine.tick(20, times, 0);
        machine.tick(20, times, 15_999);
        assertThat(machine.plan(small, 100)).isNull();
        machine.tick(20, times, 16_000);
        assertThat(machine.plan(small, 100)).isEqualTo(new PassPlan(0, 0, 20, 0));
    }

    @Test
    void aPurgeMarkStartsAPassOnlyForTombstonesBelowTheOwnCleanMark() {
        Log log = new Log(0, 50, 50, 500);
        machine.finished(new CleanPart(0, 10, 500, 5, 7, false));
        machine.offered(new Marks(40, 40, 7, 7), 50);
        assertThat(machine.plan(log, 100)).isNull();
        assertThat(machine.offered(new Marks(90, 90, 90, 90), 50))
                .isEqualTo(new Marks(10, 50, 10, 50));
        assertThat(machine.plan(log, 100)).isEqualTo(new PassPlan(0, 10, 10, 10));
        assertThat(machine.tombstonesRemovedTo()).isEqualTo(7);
    }

    @Test
    void aDelayedMarkIsNeverEarlyAndStaysSmall() {
        DelayedMark mark = new DelayedMark();
        for (long ms = 0; ms < 30_000; ms += 50) {
            mark.follow(ms, TIMES.compactAfter(), ms);
            assertThat(mark.value()).isBetween(ms - 9_000, Math.max(0, ms - 8_000));
            assertThat(mark.bytes()).isLessThan(200);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-(1L << 40), 0, 2_000, 1L << 40})
    void aClockThatJumpsAtEachRestartChangesNoDelay(long jumpMs) {
        DelayedMark mark = new DelayedMark();
        long aheadMs = 0;
        for (long ms = 0; ms <= 11_000; ms += 1_000) {
            long offset = ms < 3_000 ? 5 : 6;
            mark.follow(offset, TIMES.compactAfter(), ms + aheadMs);
            mark = restarted(mark);
            aheadMs += jumpMs;
            mark.follow(offset, TIMES.compactAfter(), ms + aheadMs);

            assertThat(mark.value())
                    .as("at %d", ms)
                    .isEqualTo(ms < 8_000 ? 0 : ms < 11_000 ? 5 : 6);
        }
    }

    private static DelayedMark restarted(DelayedMark mark) {
        ByteBuffer stored = ByteBuffer.allocate(mark.bytes());
        mark.write(stored);
        DelayedMark next = new DelayedMark();
        next.read(stored.flip());
        return next;
    }

    @Test
    void theStoredFormStays() {
        machine.finished(new CleanPart(3, 4, 5, 6, 7, true));
        machine.confirmed(new Marks(2, 0, 1, 0), NONE);
        tick(8, 9);
        byte[] stored = machine.encode();
        assertThat(HexFormat.of().formatHex(stored).replace("00".repeat(7) + "0", " "))
                .isEqualTo("01 2 1 3 4 5 6 701 001 8 9 001 8 9 001 2 9");
        assertThat(CompactionMachine.decode(stored).encode()).isEqualTo(stored);
        assertThatThrownBy(() -> CompactionMachine.decode(Arrays.copyOf(stored, 60)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aFullMapStillUpdatesItsKeys() {
        KeyMap map = new KeyMap(ByteBuffer.allocate(20 * KeyMap.SLOT_BYTES));
        // All keys begin their search at the last slot.
        for (int key = 0; key < 20; key++) {
            assertThat(map.put(-1, key, key)).isEqualTo(key < 17);
        }
        assertThat(map.put(-1, 3, 99)).isTrue();
        assertThat(
                        List.of(
                                map.get(-1, 0),
                                map.get(-1, 3),
                                map.get(-1, 16),
                                map.get(-1, 17),
                                map.get(-2, 3)))
                .containsExactly(0L, 99L, 16L, KeyMap.ABSENT, KeyMap.ABSENT);
    }

    @Test
    void theLastTombstoneHoldsThePurgeMarkAndStartsNoPassAfterARestart() {
        machine.keepLastRecord();
        machine.finished(new CleanPart(0, 10, 500, 5, 9, false, 9));
        CompactionMachine restarted = CompactionMachine.decode(machine.encode());
        waitForPurge(restarted);

        assertThat(restarted.offer().purge()).isEqualTo(9);
        assertThat(restarted.plan(new Log(0, 10, 10, 500), 100)).isNull();
        assertThat(restarted.awaitsPurge()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {9, 10})
    void aMirrorRestsWithItsTombstonesUntilItPassesItsCleanEnd(long cleanEnd) {
        machine.purgeOnlyBeyond(cleanEnd);
        machine.finished(new CleanPart(0, 10, 500, 5, 3, false));
        assertThat(machine.awaitsPurge()).isEqualTo(cleanEnd < 10);
        waitForPurge(machine);
        assertThat(machine.offer().purge()).isEqualTo(cleanEnd < 10 ? 10 : 0);
    }

    @Test
    void oldMarksNeedOnePassToFindTheLastRecord() {
        machine.finished(new CleanPart(0, 10, 500, 5, 7, false));
        CompactionMachine upgraded = CompactionMachine.decode(machine.encode());
        upgraded.keepLastRecord();
        waitForPurge(upgraded);
        assertThat(upgraded.plan(new Log(0, 10, 10, 500), 100))
                .isEqualTo(new PassPlan(0, 10, 10, 7));

        upgraded.finished(new CleanPart(0, 10, 500, 5, 7, false, 9));
        assertThat(upgraded.offer().due()).isEqualTo(9);
    }

    private static void waitForPurge(CompactionMachine leader) {
        for (long days = 0; days < 4; days++) {
            leader.confirmed(leader.offer(), NONE);
            leader.tick(10, TIMES, days * 86_400_000);
        }
    }
}
