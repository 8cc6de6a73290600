package io.hadron.server.cluster;

import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.BacklogRequest;
import io.hadron.proto.wire.BacklogResponse;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NodePorts;
import java.io.IOException;

/** Asks a node for the unfinished work on the partitions that it leads. */
public final class BacklogProbe {
    private BacklogProbe() {}

    /** Blocks. Fails if the node does not answer, or is too old for the question. */
    public static BacklogResponse ask(String address, BacklogRequest request) throws IOException {
        try {
            return WireCall.call(
                    new NodePorts(ServerConfig.defaults()),
                    HostPort.parse("the address of a node", address),
                    Method.BACKLOG,
                    request,
                    BacklogResponse.parser());
        } catch (WireCall.FailedException e) {
            throw new IOException(address + ": " + e.getMessage(), e);
        }
    }
}
