package io.hadron.server.api.tier;

import io.hadron.control.node.Partitions;
import io.hadron.control.tier.NodeTier;
import io.hadron.control.tier.TierAnswer;
import io.hadron.control.tier.Verified;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.TierUse;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.TierRow;
import io.hadron.core.tier.TieredLog;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TierDamagedFile;
import io.hadron.proto.wire.TierVerifyRequest;
import io.hadron.proto.wire.TierVerifyResponse;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Checks the next packs of a partition. That needs only the metadata and the bucket, so any node
 * can do it. The methods block.
 */
final class VerifySteps {

    /** A step must end within a client's request timeout, even with a slow bucket. */
    private static final long STEP_BYTES = 32L << 20;

    private static final int MOST_AT_ONCE = 2;
    private static final long TURN_PATIENCE_MS = 5_000;

    private final Semaphore turns = new Semaphore(MOST_AT_ONCE, true);
    private final Partitions partitions;
    private final FreshMetadata fresh;
    private final TierSurvey survey;

    VerifySteps(Partitions partitions, FreshMetadata fresh, TierSurvey survey) {
        this.partitions = partitions;
        this.fresh = fresh;
        this.survey = survey;
    }

    TierVerifyResponse take(TierVerifyRequest request) throws RequestFailure, InterruptedException {
        MetadataView view = fresh.fresh();
        ControlGroup group = partition(view, request.getStream(), request.getGroup());
        TierRow row = group.tier();
        if (row == null) {
            return TierVerifyResponse.getDefaultInstance();
        }
        TierVerifyResponse.Builder step = TierVerifyResponse.newBuilder().setTierEnd(row.tierEnd());
        long from = Math.max(request.getFrom(), row.first());
        TieredLog packs = TierUse.packs(view, group);
        if (packs == null || from >= row.tierEnd()) {
            return step.setNext(from).build();
        }
        Verified checked = download(packs, from);
        if (!checked.damaged().isEmpty()) {
            // Retention may have deleted a pack meanwhile.
            long first =
                    Objects.requireNonNull(
                                    partition(
                                                    fresh.fresh(),
                                                    request.getStream(),
                                                    request.getGroup())
                                            .tier())
                            .first();
            var kept = checked.damaged().stream().filter(damage -> damage.to() > first).toList();
            kept.forEach(damage -> step.addDamaged(wire(damage, first)));
            if (!kept.isEmpty()) {
                survey.tellLeader(group, step.getDamaged(0).getFirst(), kept.getFirst().what());
            }
        }
        return step.setNext(checked.next())
                .setPacks(checked.packs())
                .setBytes(checked.bytes())
                .build();
    }

    static ControlGroup partition(MetadataView view, String name, long id) throws RequestFailure {
        ObjectId stream = TierSurvey.stream(view, name).id();
        ControlGroup group = id < 1 ? null : view.controlGroup(new ControlGroupId(id));
        if (group == null || !group.stream().equals(stream)) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_OBJECT,
                    name + " was deleted and created again during the check");
        }
        return group;
    }

    private Verified download(TieredLog log, long from)
            throws RequestFailure, InterruptedException {
        NodeTier tier = partitions.tier();
        if (tier == null) {
            throw new RequestFailure(ErrorCode.UNAVAILABLE, "this node has no tier.url");
        }
        if (!turns.tryAcquire(TURN_PATIENCE_MS, TimeUnit.MILLISECONDS)) {
            throw new RequestFailure(
                    ErrorCode.OVERLOADED, "other checks on this node still wait for the tier");
        }
        try {
            CompletableFuture<TierAnswer<Verified>> answer = new CompletableFuture<>();
            tier.reads().verify(log, from, STEP_BYTES, answer::complete);
            return switch (answer.join()) {
                case TierAnswer.Found(Verified checked) -> checked;
                case TierAnswer.Waiting<Verified> outage ->
                        throw new RequestFailure(ErrorCode.UNAVAILABLE, outage.what());
                case TierAnswer.Damaged(PackDamage damage) ->
                        throw new RequestFailure(ErrorCode.STORAGE_DAMAGED, damage.what());
            };
        } finally {
            turns.release();
        }
    }

    private static TierDamagedFile wire(PackDamage damage, long first) {
        return TierDamagedFile.newBuilder()
                .setFile(damage.file())
                .setFirst(Math.max(first, damage.from()))
                .setEnd(damage.to())
                .setProblem("the file " + damage.reason())
                .build();
    }
}
