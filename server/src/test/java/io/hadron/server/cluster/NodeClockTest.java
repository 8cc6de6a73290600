package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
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
    private boolean peers = true;

    private NodeClock start() {
        return new NodeClock(data, () -> wall, () -> steady, () -> peers);
    }

    private void pass(long ms) {
        wall += ms;
        steady += ms;
    }

    @Test
    void aJumpInEitherDirectionIsFollowedAndReportedOnce() {
        NodeClock clock = start();
        List<Long> reports = new ArrayList<>();
        for (long jump : new long[] {0, -2 * HOUR, 0, 5 * HOUR, 0}) {
            pass(1_000);
            wall += jump;
            assertThat(clock.millis() + clock.wallAheadMs()).isEqualTo(wall);
            clock.watch(() -> reports.add(clock.wallAheadMs()));
        }
        assertThat(reports).containsExactly(-2 * HOUR, 3 * HOUR);
    }

    @Test
    void theOtherNodesOutvoteAWrongClock() {
        NodeClock clock = start();
        clock.heard(new NodeId(2), wall - 30);
        assertThat(clock.agreedMs()).hasValue(wall);
        long right = wall;
        for (long error : new long[] {DAY, -DAY}) {
            wall = right + error;
            assertThat(clock.agreedMs()).isEmpty();
            clock.heard(new NodeId(2), right);
            clock.heard(new NodeId(3), right);
            assertThat(clock.agreedMs()).hasValue(right);
        }
    }

    @Test
    void aMemberDoesNotTrustTheClockThatItStartsWith() {
        NodeClock clock = start();
        assertThat(clock.agreedMs()).isEmpty();
        assertThat(clock.errorMs()).isEmpty();

        clock.heard(new NodeId(2), wall - DAY);
        assertThat(clock.agreedMs()).hasValue(wall - DAY);
        assertThat(clock.errorMs()).as("one clock against one").isEmpty();
        clock.heard(new NodeId(3), wall - DAY);
        assertThat(clock.errorMs()).hasValue(DAY);

        peers = false;
        assertThat(clock.agreedMs()).as("removed nodes have no vote").hasValue(wall);
        assertThat(clock.errorMs()).hasValue(0);
    }

    @Test
    void timersAreSetAnewWhenASlowClockIsOutvoted() {
        NodeClock clock = start();
        List<Long> woken = new ArrayList<>();
        for (int node : new int[] {2, 3, 2}) {
            clock.heard(new NodeId(node), wall + DAY);
            long agreed = clock.agreedMs().orElseThrow();
            clock.watch(() -> woken.add(agreed));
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
                        () -> peers);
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
    void everyLaterProcessKnowsWhatWasSkipped() {
        long known = wall;
        start().tick();
        wall += 3 * DAY;
        for (int process = 0; process < 3; process++) {
            NodeClock clock = start();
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
        clock.heard(new NodeId(2), wall - 3 * DAY);
        clock.heard(new NodeId(3), wall - 3 * DAY);
        assertThat(clock.keptFrom(DAY)).isEqualTo(wall - 4 * DAY);
        assertThat(clock.aheadSeconds()).isEqualTo(3 * 86_400.0);
        clock.tick();
    }
}
