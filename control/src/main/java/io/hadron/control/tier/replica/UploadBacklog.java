package io.hadron.control.tier.replica;

import io.hadron.control.stream.StreamController;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierStatus;

/** Tells the copy into one tiered partition when to wait for its uploads. Shard thread only. */
public final class UploadBacklog {
    /** Bridges the short pause between two uploads. */
    private long busyUntilMs = Long.MIN_VALUE;

    /**
     * Returns the cause of a wait; empty = the copy may go on. It waits only for uploads that are
     * under way, since an open transaction holds them up until its end is copied.
     *
     * @param waits whether the copy waits already. It then goes on at half of the limit
     */
    public String obstacle(StreamController partition, boolean waits) {
        ReplicaTier tier = partition.tier() instanceof ReplicaTier own ? own : null;
        TierLeaderTerm term = tier == null ? null : tier.term();
        LocalRetention local = partition.spec().retention().local();
        if (tier == null || term == null || local == null) {
            return "";
        }
        long nowMs = partition.clock().millis();
        if (!term.uploads().isIdle() || !term.rows().isIdle()) {
            busyUntilMs = nowMs + tier.times().commitMs();
        }
        // The next pack fills while one is uploaded. A low disk makes smaller packs.
        TierSettings.Sizes sizes = term.node().settings().sizes();
        long limit =
                Math.min(
                        2 * (tier.checks().lacksRoom() ? sizes.pieceBytes() : sizes.packBytes()),
                        local.size() == null ? Long.MAX_VALUE : local.size().bytes());
        TierStatus status = tier.status();
        if (nowMs > busyUntilMs || status.pendingBytes() <= (waits ? limit / 2 : limit)) {
            return "";
        }
        TierProblem problem = term.problem();
        return problem == null ? "tier.rate and the bucket limit their speed" : problem.what();
    }
}
