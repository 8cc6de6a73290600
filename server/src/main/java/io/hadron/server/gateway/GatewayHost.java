package io.hadron.server.gateway;

import io.hadron.server.config.ServerConfig;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** The node, as its gateway sees it. */
public interface GatewayHost {
    ServerConfig config();

    String version();

    /** The node's number in its cluster. */
    int node();

    /** The bound broker port. */
    int port();

    /** The memory for all bodies, answers and buffers of the gateway. */
    MemoryBudget memory();

    String clusterId();

    GatewayAccess access();

    BrokerPorts brokers();

    IssuerLogins issuers();

    /** Returns a number that changes with every change of an object. */
    long schemaVersion();

    /**
     * Asks for a sample of the metrics every two seconds, for a while. Only a small single node
     * agrees.
     */
    boolean sampleOften();

    /** The time of the records that the gateway publishes: the cluster's, or the virtual one. */
    InstantSource clock();

    /** Returns null unless the node runs on virtual time. */
    @Nullable SkippingClock virtualTime();

    /** A clock that tests move ahead. */
    interface SkippingClock extends InstantSource {
        /**
         * Skips time. Stops at each deadline on the way, until the handlers have done what is due.
         */
        void advance(Duration time) throws IOException, InterruptedException;
    }
}
