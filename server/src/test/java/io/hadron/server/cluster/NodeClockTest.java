package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.peer.ClockReading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeClockTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;

    @TempDir private Path data;

    private long wall = 20_000 * DAY;
    private long steady = 5;
    private long pauseMs;
    private int members = 1;

    private NodeClock start() {
        return new NodeClock(data, () -> wall, () -> steady, () -> members);
    }

    private NodeClock single() throws InterruptedException {
        NodeClock clock = start();
        clock.awaitAgreement();
        return clock;
    }

    private static void tell(NodeClock clock, int node, long clockMs) {
        clock.heard(new NodeId(node), ClockReading.newBuilder().setUnixMs(clockMs).build());
    }

    private void pass(long ms) {
        wall += ms;
        steady += ms;
    }

    @Test
    void aSingleNodeFollowsAJumpInEitherDirectionAndReportsItOnce() throws InterruptedException {
        NodeClock clock = single();
        List<Long> reports = new ArrayList<>();
        for (long jump : new long[] {0, -2 * HOUR, 0, 5 * HOUR, 0}) {
            pass(1_000);
            wall += jump;
            assertThat(clock.millis() + clock.wallAheadMs()).isEqualTo(wall);
            clock.watch(() -> reports.add(clock.wallAheadMs()));
        }
        assertThat(reports).containsExactly(-2 * HOUR, 3 * HOUR);
        assertThat(clock.termAheadMs()).as("time limits keep their length").hasValue(0);
    }

    @Test
    void aJumpOfOneClockShowsInNoReading() {
        members = 3;
        NodeClock clock = start();
        tell(clock, 2, wall - 30);
        long right = wall;
        for (long error : new long[] {40 * DAY, -40 * DAY, 0}) {
            wall = right + error;
            assertThat(clock.wallMs()).isEqualTo(right);
            assertThat(clock.clusterTime().millis()).isEqualTo(right);
            assertThat(clock.wallAheadMs()).isZero();
            assertThat(clock.reading().getAgreedMs()).isEqualTo(right);
        }
    }

    @Test
    void aMemberDoesNotTrustTheClockThatItStartsWith() {
        members = 3;
        NodeClock clock = start();
        tell(clock, 2, wall - DAY);
        assertThat(clock.agreedMs()).as("one clock against one").isEmpty();
        assertThat(clock.termAheadMs()).isEmpty();
        assertThat(clock.scheduleTimeMs()).isEmpty();

        tell(clock, 3, wall - DAY);
        assertThat(clock.agreedMs()).hasValue(wall - DAY);
        assertThat(clock.termAheadMs()).hasValue(-DAY);
        assertThat(clock.scheduleTimeMs()).hasValue(wall - DAY);
    }

    @Test
    void timersAreSetAnewWhenASlowClockIsOutvoted() throws InterruptedException {
        NodeClock clock = single();
        members = 3;
        List<Long> woken = new ArrayList<>();
        for (int node : new int[] {2, 3, 2}) {
            tell(clock, node, wall + DAY);
            clock.watch(() -> woken.add(clock.wallMs()));
        }
        assertThat(woken).containsExactly(wall + DAY);
    }

    @Test
    void aPauseBetweenTwoReadingsIsNoJump() {
        NodeClock clock =
                new NodeClock(
                        data,
                        () -> {
                            pass(pauseMs);
                            return wall;
                        },
                        () -> steady,
                        () -> members);
        pauseMs = 5_000;
        assertThat(clock.wallAheadMs()).isZero();
    }

    @Test
    void durationsDoNotSeeThatTheClockIsSet() {
        NodeClock clock = start();
        long began = clock.millis();
        pass(HOUR);
        wall += 3 * DAY;
        assertThat(clock.millis()).isEqualTo(began + HOUR);
    }

    @Test
    void everyLaterProcessKnowsWhatWasSkipped() throws InterruptedException {
        long known = wall;
        single().tick();
        wall += 3 * DAY;
        for (int process = 0; process < 3; process++) {
            NodeClock clock = single();
            assertThat(clock.keptFrom(DAY)).isEqualTo(known + process * HOUR - DAY);
            pass(HOUR);
            clock.tick();
        }
    }

    @Test
    void aFileThatMakesNoSenseDoesNotStopTheNode() throws IOException {
        Files.writeString(data.resolve("clock"), "1 2 3\nx");
        assertThat(start().keptFrom(DAY)).isEqualTo(wall - DAY);
        Files.writeString(data.resolve("clock"), "");
        assertThat(start().keptFrom(DAY)).isEqualTo(wall - DAY);
    }

    @Test
    void othersAreBelieved() {
        NodeClock clock = start();
        tell(clock, 2, wall - 3 * DAY);
        tell(clock, 3, wall - 3 * DAY);
        assertThat(clock.keptFrom(DAY)).isEqualTo(wall - 4 * DAY);
        assertThat(clock.aheadSeconds()).isEqualTo(3 * 86_400.0);
        clock.tick();
    }
}
