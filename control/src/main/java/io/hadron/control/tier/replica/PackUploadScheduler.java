package io.hadron.control.tier.replica;

import io.hadron.control.stream.StreamController;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.partition.Intent;
import io.hadron.core.tier.LogSurvey;
import io.hadron.core.tier.TierProblem;
import io.hadron.core.tier.TierSettings;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a leader's uploads when they are due, one at a time, and repeats failed ones. Shard thread
 * only.
 */
final class PackUploadScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(PackUploadScheduler.class);
    private static final long NEVER = Long.MAX_VALUE;

    /** A disk that stays low makes a small pack at most once in this many intervals of commits. */
    private static final int SMALL_PACK_INTERVALS = 10;

    private final StreamController partition;
    private final ReplicaTier tier;
    private final TierLeaderTerm term;
    private final long inheritedEnd;
    private long pendingSinceMs = NEVER;
    private long dueSinceMs = NEVER;
    private long smallPackFromMs;
    private boolean running;
    private int failures;
    private @Nullable TierProblem failure;

    PackUploadScheduler(StreamController partition, ReplicaTier tier, TierLeaderTerm term) {
        this.partition = partition;
        this.tier = tier;
        this.term = term;
        this.inheritedEnd = partition.visible().beforeStarts(partition.log().endOffset());
    }

    void consider(LogSurvey survey, boolean lacksRoom) {
        long from = term.rows().wanted().tierEnd();
        if (from != survey.uploadedEnd()) {
            return;
        }
        long nowMs = partition.clock().millis();
        boolean pending = hasPending();
        pendingSinceMs = pending ? Math.min(pendingSinceMs, nowMs) : NEVER;
        if (!pending || !isDue(survey, lacksRoom)) {
            dueSinceMs = NEVER;
            failure = null;
            return;
        }
        dueSinceMs = Math.min(dueSinceMs, nowMs);
        if (running || partition.trims().allowed(Long.MAX_VALUE) <= from) {
            return;
        }
        running = true;
        if (partition.dormancy().isDormant()) {
            partition.dormancy().wake();
        }
        term.node()
                .turns()
                .await(
                        partition.place().name().namespace(),
                        turn ->
                                partition
                                        .shard()
                                        .execute(
                                                new PackUpload(partition, tier, term, turn)
                                                        ::begin));
    }

    /** Term starts alone are not worth a pack. */
    private boolean hasPending() {
        return partition.visible().beforeStarts(partition.log().committedEnd())
                > term.rows().wanted().tierEnd();
    }

    private boolean isDue(LogSurvey survey, boolean lacksRoom) {
        LocalRetention local = partition.spec().retention().local();
        TierSettings.Sizes sizes = term.node().settings().sizes();
        return local != null
                && (isDueByTime(survey)
                        || survey.isDueBySize(
                                sizes.packBytes(),
                                local.size() == null ? Long.MAX_VALUE : local.size().bytes())
                        || (lacksRoom
                                && (survey.readyBytes() >= sizes.pieceBytes()
                                        || partition.clock().millis() >= smallPackFromMs)));
    }

    boolean isDueByTime(LogSurvey survey) {
        LocalRetention local = partition.spec().retention().local();
        return local != null
                && local.time() != null
                && survey.isDueByTime(
                        local.time().toMillis(),
                        partition.clock().millis() - pendingSinceMs,
                        inheritedEnd);
    }

    /** Notes that a pack has taken all records that were ready at this time. */
    void caughtUp(long timeMs) {
        pendingSinceMs = hasPending() ? timeMs : NEVER;
        dueSinceMs = NEVER;
        smallPackFromMs = timeMs + SMALL_PACK_INTERVALS * tier.times().commitMs();
    }

    /** Ends an attempt; null = it has succeeded, or is no longer needed. */
    void ended(@Nullable TierProblem problem) {
        failure = problem;
        if (problem == null) {
            if (failures > 0) {
                LOG.info("{} continues its uploads to the tier", partition.place());
            }
            failures = 0;
            running = false;
            tier.checks().soon();
            return;
        }
        if (failures == 0) {
            LOG.warn(
                    "{} cannot upload to the tier, and keeps its records on the disk: {}",
                    partition.place(),
                    problem.what());
        }
        partition
                .shard()
                .schedule(
                        tier.times().retryMs() << Math.min(failures++ / 2, 3),
                        () -> {
                            running = false;
                            tier.checks().now();
                        });
    }

    boolean isIdle() {
        return !running;
    }

    @Nullable TierProblem problem() {
        if (failure != null || !term.isLate(partition.clock().millis() - dueSinceMs)) {
            return failure;
        }
        SortedMap<Long, Intent> open = partition.intents().open();
        return TierProblem.behind(
                running || open.isEmpty()
                        ? "uploads do not keep up; check tier.rate and the speed of the bucket"
                        : "uploads wait for the transaction that is open at offset "
                                + open.firstKey()
                                + "; see hadron tx list");
    }
}
