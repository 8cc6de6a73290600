package io.hadron.server.api.link;

import io.hadron.proto.wire.LinkNodeRequest;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.LinkStatusRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.proto.wire.PromoteRequest;
import io.hadron.proto.wire.PromoteResponse;
import io.hadron.server.api.NodeParts;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.Table;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations that show mirrors and their sources, and promote mirrors. */
public final class LinkOperations {
    public static final Table<LinkOperations> TABLE = Table.building(LinkOperations::new);

    public static final Unary<LinkStatusRequest, LinkStatusResponse> LINK_STATUS =
            TABLE.row("LINK_STATUS", LinkStatusRequest.parser())
                    .needs(LinkOperations::needs)
                    .unaudited()
                    .blocking((node, call) -> node.links.status(call.request(), call.guard()));

    public static final Unary<LinkSourceRequest, LinkSourceResponse> LINK_SOURCE =
            TABLE.row("LINK_SOURCE", LinkSourceRequest.parser())
                    .needs(Needs.cluster(Right.CLUSTER_ADMIN))
                    .unaudited()
                    .blocking((node, call) -> node.links.source(call.request()));

    public static final Unary<LinkNodeRequest, LinkStatusResponse> LINK_NODE =
            TABLE.row("LINK_NODE", LinkNodeRequest.parser())
                    .needs(Needs.cluster(Right.NODE))
                    .unaudited()
                    .fromMembers()
                    .blocking((node, call) -> node.links.desk().led(call.request()));

    public static final Unary<PromoteRequest, PromoteResponse> PROMOTE =
            TABLE.row("PROMOTE", PromoteRequest.parser())
                    .needs(Needs.cluster(Right.CLUSTER_ADMIN))
                    .subject(PromotionAnswers::subject)
                    .blocking((node, call) -> node.promotions.promote(call.request()));

    final LinkAccess links;
    private final PromotionAnswers promotions;

    private LinkOperations(NodeParts parts) {
        links = new LinkAccess(parts.node(), parts.lookup(), parts.fresh());
        promotions = new PromotionAnswers(parts.commands(), parts.watch(), parts.api().time());
    }

    private static Needs needs(LinkStatusRequest request) {
        if (!request.getLink().isEmpty()) {
            return Needs.cluster(Right.CLUSTER_VIEW);
        }
        return request.getStreamsCount() == 0
                ? Needs.FILTERED_LIST
                : Needs.each(request.getStreamsList(), name -> Needs.stream(Right.VIEW, name));
    }
}
