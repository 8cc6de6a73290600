package io.hadron.server.cluster;

import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.StatusRequest;
import io.hadron.proto.wire.StatusResponse;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NodePorts;
import java.io.IOException;

/** Asks a node for the status of its cluster. */
public final class StatusProbe {
    /** The asking process is not a node, and has no settings of its own. */
    private static final NodePorts PORTS = new NodePorts(ServerConfig.defaults());

    private StatusProbe() {}

    /**
     * Asks for the status. Blocks.
     *
     * @throws IOException if the node does not answer, or answers with an error
     */
    public static StatusResponse ask(HostPort node) throws IOException {
        try {
            return WireCall.call(
                    PORTS,
                    node,
                    Method.STATUS,
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.parser());
        } catch (WireCall.FailedException e) {
            throw new IOException(node + ": " + e.getMessage(), e);
        }
    }
}
