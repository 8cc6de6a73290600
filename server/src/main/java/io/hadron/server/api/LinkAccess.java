package io.hadron.server.api;

import io.hadron.control.stream.StreamController;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.LinkProbe;
import io.hadron.proto.wire.LinkStatusRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.server.api.access.Guard;
import org.jspecify.annotations.Nullable;

/** Joins the door and the copier of links, which is in another module. Thread-safe. */
public final class LinkAccess {
    private final Api.Node node;
    private final PartitionLookup lookup;
    private final FreshMetadata fresh;
    private volatile @Nullable LinkDesk desk;

    LinkAccess(Api.Node node, PartitionLookup lookup, FreshMetadata fresh) {
        this.node = node;
        this.lookup = lookup;
        this.fresh = fresh;
    }

    public void attach(LinkDesk started) {
        desk = started;
    }

    public Api.Node node() {
        return node;
    }

    /** Returns a partition if this node has a replica of it. */
    public @Nullable StreamController partition(long group) {
        return lookup.partitions().partition(group);
    }

    LinkStatusResponse status(LinkStatusRequest request, Guard guard)
            throws RequestFailure, InterruptedException {
        if (request.getProbe() != LinkProbe.LAST_SEEN) {
            fresh.fresh();
        } else if (!request.equals(LinkStatusRequest.getDefaultInstance())) {
            fresh.catchUp();
        } else if (desk == null) {
            return LinkStatusResponse.getDefaultInstance();
        }
        return desk().status(request, guard);
    }

    LinkDesk desk() throws RequestFailure {
        LinkDesk known = desk;
        if (known == null) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "node " + node.self() + " cannot run links: its class path lacks hadron-links");
        }
        return known;
    }
}
