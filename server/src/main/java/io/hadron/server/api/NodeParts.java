package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.GetRequest;
import io.hadron.proto.wire.GetResponse;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.config.ServerConfig;
import java.util.function.Supplier;

/** The parts of a node from which a {@link Table} builds its handlers. They check no rights. */
public record NodeParts(Api api, ServerConfig config, Api.Node node, ServingWaiter watch) {
    public Supplier<MetadataView> metadata() {
        return api.handlers.metadata;
    }

    public FreshMetadata fresh() {
        return api.handlers.fresh;
    }

    public PartitionLookup lookup() {
        return api.handlers.read.lookup();
    }

    public ControllerCommands commands() {
        return new ControllerCommands(node.sender());
    }

    public AuthParts auth() {
        return api.handlers.auth;
    }

    public AccessChanges accessChanges() {
        return api.handlers.accessChanges;
    }

    /** Answers as {@code METADATA} does for named streams, from the given view. */
    public MetadataResponse leaders(MetadataView view, MetadataRequest named, String listener) {
        return api.handlers.cluster.metadata(view, named, _ -> false, listener);
    }

    /** Answers as {@code GET} does, from the given view and without status. */
    public GetResponse documents(MetadataView view, GetRequest request, Guard guard)
            throws RequestFailure {
        return api.handlers.schema.get(view, request, guard);
    }
}
