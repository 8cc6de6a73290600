package io.hadron.server.cluster;

import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.StatusRequest;
import io.hadron.proto.wire.StatusResponse;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.config.HostPort;
import io.hadron.server.network.NodePorts;
import java.io.IOException;
import java.util.Map;

/** Asks a node for the status of its cluster. */
public final class StatusProbe {
    private final NodePorts ports;

    /**
     * @param secret of the cluster; a secured node answers only to the node key
     */
    public StatusProbe(String secret) {
        ports =
                new NodePorts(
                        ConfigLoader.fromEnvironment(Map.of("HADRON_CLUSTER_SECRET", secret)));
    }

    /**
     * Asks for the status. Blocks.
     *
     * @throws IOException if the node does not answer, or answers with an error
     */
    public StatusResponse ask(HostPort node) throws IOException {
        try {
            return WireCall.call(
                    ports,
                    node,
                    Method.STATUS,
                    StatusRequest.getDefaultInstance(),
                    StatusResponse.parser());
        } catch (WireCall.FailedException e) {
            throw new IOException(node + ": " + e.getMessage(), e);
        }
    }
}
