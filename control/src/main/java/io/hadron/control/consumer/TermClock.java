package io.hadron.control.consumer;

import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.StreamClock;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * The clock of a consumer controller. Its machines log their times, and the next leader goes on
 * from them. So {@link #millis} begins each term at the cluster's time, whatever the node's clock
 * showed when the process started. It does not jump within a term.
 */
final class TermClock implements StreamClock {
    private final StreamClock node;
    private volatile long shiftMs;

    TermClock(StreamClock node) {
        this.node = node;
    }

    /** Sets the clock for a new term. Returns false while the node does not know the time. */
    boolean beginTerm() {
        OptionalLong ahead = node.termAheadMs();
        shiftMs = ahead.orElse(shiftMs);
        return ahead.isPresent();
    }

    @Override
    public long millis() {
        return node.millis() + shiftMs;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long wallAheadMs() {
        return node.wallAheadMs() - shiftMs;
    }

    @Override
    public long wallMs() {
        return node.wallMs();
    }

    @Override
    public long keptFrom(long retentionMs) {
        return node.keptFrom(retentionMs);
    }

    @Override
    public void deadlineMoved(MachineDeadline deadline, long dueMs) {
        node.deadlineMoved(deadline, dueMs == Long.MAX_VALUE ? dueMs : dueMs - shiftMs);
    }

    @Override
    public boolean restartsDeadlines() {
        return node.restartsDeadlines();
    }
}
