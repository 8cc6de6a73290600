package io.hadron.server.node;

import io.hadron.server.config.ServerConfig;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.MemoryBudget;

/** Shows a running node to its gateway. */
record NodeGatewayHost(ServerConfig config, String version, int node, int port, MemoryBudget memory)
        implements GatewayHost {}
