package io.hadron.server.node;

import io.hadron.server.admin.AdminPages;
import io.hadron.server.admin.AdminServer;
import io.hadron.server.admin.LazyGateway;
import io.hadron.server.admin.PortLimits;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.logging.StandardError;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.network.NodePorts;
import java.io.IOException;

/** Opens the admin port. The port opens first in a start, and its gateway last. */
record AdminStart(LazyGateway gateway, PortLimits limits) {
    static AdminStart of(ServerConfig config, FileHandles files) {
        return new AdminStart(
                new LazyGateway(config.servesApi()), PortLimits.of(files.httpConnections(config)));
    }

    AdminServer open(NodePorts ports, AdminPages pages, BrokerMetrics metrics) throws IOException {
        metrics.counter(
                "hadron.log.dropped.lines",
                "Log lines that nobody read in time",
                StandardError::droppedLines);
        metrics.gauge(
                "hadron.http.memory.bytes",
                "Memory that HTTP requests and their buffers hold",
                limits.memory()::used);
        return AdminServer.start(ports, pages, gateway, limits, metrics.network()::refusedByAdmin);
    }
}
