package io.hadron.server.api.tier;

import io.hadron.control.tier.NodeTier;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.model.ControlGroup;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TierAcceptRequest;
import io.hadron.proto.wire.TierClaimRequest;
import io.hadron.proto.wire.TierDone;
import io.hadron.proto.wire.TierNodeRequest;
import io.hadron.proto.wire.TierStatusRequest;
import io.hadron.proto.wire.TierStatusResponse;
import io.hadron.proto.wire.TierVerifyRequest;
import io.hadron.proto.wire.TierVerifyResponse;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operations that show, verify and mend tiered storage. */
public final class TierOperations {

    public static final Table<TierOperations> TABLE = Table.building(TierOperations::new);

    public static final Unary<TierStatusRequest, TierStatusResponse> TIER_STATUS =
            TABLE.row("TIER_STATUS", TierStatusRequest.parser())
                    .needs(TierOperations::needs)
                    .unaudited()
                    .blocking((node, call) -> node.survey.page(call.request(), call.guard()));

    public static final Unary<TierNodeRequest, TierStatusResponse> TIER_NODE =
            TABLE.row("TIER_NODE", TierNodeRequest.parser())
                    .needs(Needs.cluster(Right.NODE))
                    .unaudited()
                    .fromMembers()
                    .blocking((node, call) -> node.led.answer(call.request()));

    public static final Unary<TierVerifyRequest, TierVerifyResponse> TIER_VERIFY =
            TABLE.row("TIER_VERIFY", TierVerifyRequest.parser())
                    .needs(request ->
                            Needs.cluster(Right.CLUSTER_OPERATE)
                                    .and(Needs.stream(Right.VIEW, request.getStream())))
                    .auditedAsRead()
                    .blocking((node, call) -> node.steps.take(call.request()));

    public static final Unary<TierAcceptRequest, TierDone> TIER_ACCEPT =
            TABLE.row("TIER_ACCEPT", TierAcceptRequest.parser())
                    .needs(request ->
                            Needs.cluster(Right.CLUSTER_OPERATE)
                                    .and(Needs.stream(Right.MANAGE, request.getStream())))
                    .blocking((node, call) -> node.accept(call.request()));

    public static final Unary<TierClaimRequest, TierDone> TIER_CLAIM =
            TABLE.row("TIER_CLAIM", TierClaimRequest.parser())
                    .needs(Needs.cluster(Right.CLUSTER_OPERATE))
                    .blocking((node, _) -> node.claim());

    private final NodeParts parts;
    private final LedTiers led;
    private final TierSurvey survey;
    private final VerifySteps steps;

    private TierOperations(NodeParts parts) {
        this.parts = parts;
        led = new LedTiers(parts.node().self(), parts.metadata(), parts.lookup().partitions());
        survey = new TierSurvey(led, parts.node().cluster(), parts.fresh());
        steps = new VerifySteps(parts.lookup().partitions(), parts.fresh(), survey);
    }

    private TierDone accept(TierAcceptRequest request) throws RequestFailure, InterruptedException {
        ControlGroup group =
                VerifySteps.partition(
                        parts.fresh().fresh(), request.getStream(), request.getGroup());
        var _ =
                parts.commands()
                        .commit(
                                new TierCommand.AcceptGap(
                                        group.id(),
                                        request.getFirst(),
                                        request.getEnd(),
                                        System.currentTimeMillis()));
        return TierDone.getDefaultInstance();
    }

    private TierDone claim() throws RequestFailure, InterruptedException {
        NodeTier tier = parts.lookup().partitions().tier();
        if (tier == null || parts.fresh().fresh().tierIdentity() == null) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "this cluster has not used a tier, so there is nothing to claim");
        }
        CompletableFuture<Optional<String>> failure = new CompletableFuture<>();
        tier.owner().claim(cause -> failure.complete(Optional.ofNullable(cause)));
        String cause = failure.join().orElse(null);
        if (cause != null) {
            throw new RequestFailure(ErrorCode.UNAVAILABLE, "the tier cannot be claimed: " + cause);
        }
        return TierDone.getDefaultInstance();
    }

    private static Needs needs(TierStatusRequest request) {
        return request.getStream().isEmpty()
                ? Needs.FILTERED_LIST
                : Needs.stream(Right.VIEW, request.getStream());
    }
}
