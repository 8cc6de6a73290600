package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What clients that wait are told, and what /ready says of the same. */
class TroublesTest {
    private static final int LONG = 20;

    private List<NodeId> missing = List.of();
    private boolean led = true;
    private long queued;
    private long completed;
    private boolean full;

    private final Serving serving = new Serving(() -> missing, () -> led);
    private final Troubles troubles =
            new Troubles(
                    new NodeId(1),
                    serving,
                    new Troubles.Disk(() -> queued, () -> completed, () -> full, () -> false));

    private @Nullable ErrorCode after(int ticks) {
        for (int i = 0; i < ticks; i++) {
            troubles.tick();
        }
        Failure trouble = troubles.get();
        return trouble == null ? null : ErrorCode.of(trouble.getCode());
    }

    @Test
    void aDiskThatStandsStillIsTold() {
        queued = 3;
        assertThat(after(1)).isNull();
        assertThat(after(LONG)).isEqualTo(ErrorCode.BACKPRESSURE);
        assertThat(serving.get().ready()).isTrue();
        completed = 1;
        assertThat(after(1)).as("it goes on").isNull();
    }

    @Test
    void aBusyDiskIsNone() {
        for (int i = 0; i < LONG; i++) {
            queued = 100;
            completed += 1;
            assertThat(after(1)).isNull();
        }
    }

    @Test
    void aLostMajorityIsToldAtOnce() {
        missing = List.of(new NodeId(2), new NodeId(3));
        assertThat(after(0)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(serving.get().reason()).contains("a majority", "[2, 3]");
        missing = List.of();
        assertThat(after(0)).isNull();
        assertThat(serving.get().ready()).isTrue();
    }

    @Test
    void anElectionIsNoTroubleUntilItLasts() {
        led = false;
        assertThat(after(1)).isNull();
        assertThat(serving.get().ready()).isTrue();
        assertThat(after(LONG)).isEqualTo(ErrorCode.CONTROLLER_UNAVAILABLE);
        assertThat(serving.get().ready()).isFalse();
    }

    @Test
    void aFullDiskIsTold() {
        full = true;
        assertThat(after(0)).isEqualTo(ErrorCode.STORAGE_FULL);
        assertThat(troubles.readiness().ready()).as("consumers go on").isTrue();
        assertThat(troubles.readiness().reason()).isEqualTo("the disk of node 1 is full");
    }
}
