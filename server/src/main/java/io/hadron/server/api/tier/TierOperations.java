package io.hadron.server.api.tier;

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

/** The operations that show and verify tiered storage. */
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

    private final LedTiers led;
    private final TierSurvey survey;
    private final VerifySteps steps;

    private TierOperations(NodeParts parts) {
        led = new LedTiers(parts.node().self(), parts.metadata(), parts.lookup().partitions());
        survey = new TierSurvey(led, parts.node().cluster(), parts.fresh());
        steps = new VerifySteps(parts.lookup().partitions(), parts.fresh(), survey);
    }

    private static Needs needs(TierStatusRequest request) {
        return request.getStream().isEmpty()
                ? Needs.FILTERED_LIST
                : Needs.stream(Right.VIEW, request.getStream());
    }
}
