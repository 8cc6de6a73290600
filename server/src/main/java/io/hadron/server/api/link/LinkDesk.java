package io.hadron.server.api.link;

import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.LinkNodeRequest;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.LinkStatusRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.calls.RequestFailure;

/** Answers the requests about links. The methods block. */
public interface LinkDesk {
    /** Asks the leaders of all mirrors that the request names and the guard shows. */
    LinkStatusResponse status(LinkStatusRequest request, Guard guard)
            throws RequestFailure, InterruptedException;

    /** Answers for the partitions that this node copies, and leaves out the others. */
    LinkStatusResponse led(LinkNodeRequest request) throws InterruptedException;

    LinkSourceResponse source(MetadataView view, LinkSourceRequest request)
            throws RequestFailure, InterruptedException;
}
