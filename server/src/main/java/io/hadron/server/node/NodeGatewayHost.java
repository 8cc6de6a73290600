package io.hadron.server.node;

import io.hadron.core.model.IssuerSpec;
import io.hadron.server.admin.PortLimits;
import io.hadron.server.api.Api;
import io.hadron.server.api.credential.HttpAccess;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.gateway.GatewayAccess;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.IssuerLogins;
import io.hadron.server.gateway.MemoryBudget;
import io.hadron.server.oidc.CodeFlow;
import io.hadron.server.system.SystemWriters;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows a running node to its gateway. The parts are made on demand, to keep the start short. */
record NodeGatewayHost(
        ServerConfig config,
        String version,
        NodeIdentity identity,
        PortLimits limits,
        Api api,
        InnerPorts brokers,
        SystemWriters writers,
        @Nullable VirtualTime virtualTime)
        implements GatewayHost {
    @Override
    public int node() {
        return identity.node();
    }

    @Override
    public String clusterId() {
        return identity.cluster().toString();
    }

    @Override
    public MemoryBudget memory() {
        return limits.memory();
    }

    @Override
    public int port() {
        return brokers.bound().port();
    }

    @Override
    public GatewayAccess access() {
        return new HttpAccess(api);
    }

    @Override
    public IssuerLogins issuers() {
        return new CodeFlow(
                this::loginIssuers, config.admin().clientSecret(), config.admin().clientIssuer());
    }

    @Override
    public InstantSource clock() {
        return virtualTime == null ? api.time() : virtualTime;
    }

    @Override
    public long schemaVersion() {
        return brokers.metadata().get().schemaVersion();
    }

    @Override
    public boolean sampleOften() {
        return writers.sampleOften();
    }

    private Map<String, IssuerSpec> loginIssuers() {
        return brokers.metadata().get().access().issuers().stream()
                .filter(issuer -> issuer.spec().login())
                .collect(Collectors.toMap(issuer -> issuer.name(), issuer -> issuer.spec()));
    }
}
