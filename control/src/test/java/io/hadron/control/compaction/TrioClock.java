package io.hadron.control.compaction;

import io.hadron.control.stream.StreamClock;
import java.time.Instant;
import java.time.InstantSource;

/** The clock of a process whose steady clock may be behind the cluster's time. */
record TrioClock(InstantSource cluster, long wallAheadMs) implements StreamClock {
    @Override
    public Instant instant() {
        return cluster.instant().minusMillis(wallAheadMs);
    }

    @Override
    public long keptFrom(long retentionMs) {
        return cluster.millis() - retentionMs;
    }
}
