package io.hadron.server.api.link;

import io.hadron.control.consumer.StateCalls;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.LinkProbe;
import io.hadron.proto.wire.LinkSourceRequest;
import io.hadron.proto.wire.LinkSourceResponse;
import io.hadron.proto.wire.LinkStatusRequest;
import io.hadron.proto.wire.LinkStatusResponse;
import io.hadron.proto.wire.StateSummary;
import io.hadron.server.api.Api;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Joins the door and the copier of links, which is in another module. Thread-safe. */
public final class LinkAccess {
    private static final long SHARD_SECONDS = 5;

    private final Api.Node node;
    private final PartitionLookup lookup;
    private final FreshMetadata fresh;
    private volatile @Nullable LinkDesk desk;

    LinkAccess(Api.Node node, PartitionLookup lookup, FreshMetadata fresh) {
        this.node = node;
        this.lookup = lookup;
        this.fresh = fresh;
    }

    public static LinkAccess of(Api api) {
        return LinkOperations.TABLE.handlersOf(api).links;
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

    /**
     * Returns the figures of a following pipeline, or null unless it is led here and has a whole
     * round. Blocks.
     */
    public @Nullable StateSummary installedState(long group, String pipeline) {
        StreamController partition = partition(group);
        if (partition == null) {
            return null;
        }
        return CompletableFuture.supplyAsync(
                        () ->
                                Optional.ofNullable(
                                        new StateCalls(
                                                        partition,
                                                        lookup.partitions().consumersOf(group))
                                                .summary(pipeline)),
                        partition.shard())
                .completeOnTimeout(Optional.empty(), SHARD_SECONDS, TimeUnit.SECONDS)
                .join()
                .orElse(null);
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

    LinkSourceResponse source(LinkSourceRequest request)
            throws RequestFailure, InterruptedException {
        return desk().source(fresh.fresh(), request);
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
