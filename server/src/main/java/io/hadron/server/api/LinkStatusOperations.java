package io.hadron.server.api;

import io.hadron.proto.wire.LinkNodeRequest;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.LinkStatusRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.server.api.Operation.Unary;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;

/** The operations that show mirrors and their sources. */
public final class LinkStatusOperations {
    static final Table TABLE = new Table();

    public static final Unary<LinkStatusRequest, LinkStatusResponse> LINK_STATUS =
            TABLE.blocking(
                    "LINK_STATUS",
                    LinkStatusRequest.parser(),
                    LinkStatusOperations::needs,
                    (node, call) -> node.links.status(call.request(), call.guard()));

    public static final Unary<LinkSourceRequest, LinkSourceResponse> LINK_SOURCE =
            TABLE.blocking(
                    "LINK_SOURCE",
                    LinkSourceRequest.parser(),
                    _ -> Needs.cluster(Right.CLUSTER_ADMIN),
                    (node, call) -> node.links.desk().source(node.fresh.fresh(), call.request()));

    public static final Unary<LinkNodeRequest, LinkStatusResponse> LINK_NODE =
            TABLE.blocking(
                    "LINK_NODE",
                    LinkNodeRequest.parser(),
                    _ -> Needs.cluster(Right.NODE),
                    (node, call) -> node.links.desk().led(call.request()));

    private LinkStatusOperations() {}

    private static Needs needs(LinkStatusRequest request) {
        if (!request.getLink().isEmpty()) {
            return Needs.cluster(Right.CLUSTER_VIEW);
        }
        return request.getStreamsCount() == 0
                ? Needs.FILTERED_LIST
                : Needs.each(request.getStreamsList(), name -> Needs.stream(Right.VIEW, name));
    }
}
