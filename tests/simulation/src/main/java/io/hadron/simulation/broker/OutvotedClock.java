package io.hadron.simulation.broker;

import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.NodeId;
import io.hadron.core.partition.ClusterTime;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Life;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * The clock of a process in a cluster whose nodes take turns in being 40 days ahead or behind, also
 * at their start. The fault draws no random number, and the clocks are read without messages. So a
 * run must be the same as without it.
 */
final class OutvotedClock implements StreamClock {
    private static final long WRONG_MS = 40 * 24 * 3_600_000L;
    private static final long TURN_MS = 1_700;

    private final Life life;
    private final int self;
    private final int nodes;
    private final boolean ownDecides;
    private final long startErrorMs;
    private final ClusterTime time;

    OutvotedClock(Broker broker) {
        this.life = broker.life();
        this.self = broker.node().value();
        this.nodes = life.faults().mixture().size().nodes();
        this.ownDecides = broker.bug() == PlantedBug.OWN_CLOCK_DECIDES;
        this.startErrorMs = errorMs(self);
        this.time = new ClusterTime(0, life.clockMs() + startErrorMs, life.clockMs());
    }

    /** Tells whether the run has wrong clocks, and enough nodes to outvote one. */
    static boolean fits(Life life) {
        var mixture = life.faults().mixture();
        return mixture.control().skewMs() > 0 && mixture.size().nodes() >= 3;
    }

    /** A node is ahead for one turn and behind for the next, and then the next node follows. */
    private long errorMs(int node) {
        long turn = life.now() / TURN_MS;
        if (life.faults().isHealed() || turn / 2 % nodes + 1 != node) {
            return 0;
        }
        return turn % 2 == 0 ? WRONG_MS : -WRONG_MS;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(life.clockMs() + startErrorMs);
    }

    @Override
    public long wallAheadMs() {
        long steadyMs = life.clockMs();
        for (int node = 1; node <= nodes; node++) {
            if (node != self) {
                time.heard(new NodeId(node), steadyMs + errorMs(node), 0, steadyMs);
            }
        }
        time.sees(steadyMs + errorMs(self), steadyMs, nodes);
        return (ownDecides ? errorMs(self) : time.aheadMs()) - startErrorMs;
    }

    @Override
    public OptionalLong termAheadMs() {
        return OptionalLong.of(wallAheadMs());
    }

    @Override
    public long keptFrom(long retentionMs) {
        return wallMs() - retentionMs;
    }
}
