package io.hadron.server.node;

import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.server.cluster.JoinClient;
import io.hadron.server.cluster.JoinException;
import io.hadron.server.config.HostPort;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.network.NodePorts;
import io.hadron.server.peer.ClusterSecret;
import io.hadron.server.peer.PeerVersions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Founds the cluster of a new node, or joins an existing one. Blocks. */
final class Founding implements NodeIdentity.Founder {
    private static final Logger LOG = LoggerFactory.getLogger(Founding.class);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ServerConfig config;
    private final NodePorts ports;
    private final String version;
    private final CallOff callOff;

    Founding(ServerConfig config, NodePorts ports, String version, CallOff callOff) {
        this.config = config;
        this.ports = ports;
        this.callOff = callOff;
        this.version = version;
    }

    @Override
    public NodeIdentity.Founded found(UUID storeId)
            throws NodeStartException, InterruptedException {
        if (config.cluster().joinTargets().isEmpty()) {
            if (!config.cluster().bootstrap()) {
                throw new NodeStartException(
                        "this is a new node, and it may not begin a cluster",
                        "Name nodes of its cluster with cluster.join, or set cluster.bootstrap: true.");
            }
            NodeIdentity.Founded alone = NodeIdentity.Founded.alone();
            tell(alone.cluster());
            return alone;
        }
        // Its ports may not be known yet: the registration reports them.
        NodeProfile profile = profile(config.listen().port(), "", "");
        JoinClient.Joined joined = callOff.await(() -> join(storeId, profile));
        return new NodeIdentity.Founded(
                joined.cluster(), joined.node(), true, joined.controllers());
    }

    /**
     * Reports the new cluster. Warns if the node has a secret and other machines can reach it: then
     * it may be meant for an existing cluster.
     */
    private void tell(UUID cluster) {
        Path data = config.node().data();
        if (config.cluster().secret().isEmpty()
                || HostPort.isLocal(config.listen().hostForClients())) {
            LOG.info("{} is empty: this node begins a cluster, {}", data, cluster);
        } else {
            LOG.warn(
                    "{} is empty: this node begins a NEW cluster, {}. If it should replace a lost node of an"
                            + " existing cluster, stop it now, set cluster.bootstrap: false and cluster.join to running"
                            + " nodes of that cluster, empty the directory, and start it again",
                    data,
                    cluster);
        }
    }

    /** Asks the cluster to admit this node's controller, which listens already. */
    void admit(NodeId self, UUID storeId, int controllerPort)
            throws NodeStartException, InterruptedException {
        String controllerAddress = config.controller().addressForPeers(controllerPort).toString();
        NodeProfile profile = profile(config.listen().port(), "", controllerAddress);
        JoinClient.Joined joined = callOff.await(() -> join(storeId, profile));
        if (!joined.node().equals(self) || !joined.admitted()) {
            throw new NodeStartException(
                    "the cluster knows this node as " + joined.node() + ", but it is " + self,
                    "Delete the new node's data directory and start it again.");
        }
    }

    NodeProfile profile(int port, String peerAddress, String controllerAddress) {
        return new NodeProfile(
                new HostPort(config.listen().hostForClients(), config.listen().portForClients(port))
                        .toString(),
                peerAddress,
                controllerAddress,
                properties(),
                PeerVersions.of(version));
    }

    /** The configured properties, and the id, tier and heap of this process. */
    private SortedMap<String, String> properties() {
        SortedMap<String, String> all = new TreeMap<>(config.node().propertyMap());
        all.put("pid", Long.toString(ProcessHandle.current().pid()));
        all.remove(NodeProfile.TIER);
        if (config.tier().isSet()) {
            all.put(NodeProfile.TIER, "true");
        }
        if (all.size() < Labels.MAX_COUNT) {
            all.put(NodeProfile.HEAP, Long.toString(JvmMemory.heapBytes()));
        }
        return all;
    }

    private JoinClient.Joined join(UUID storeId, NodeProfile profile)
            throws NodeStartException, InterruptedException {
        JoinClient client =
                new JoinClient(
                        ports,
                        new ClusterSecret(config.cluster().secrets()),
                        config.cluster().joinTargets(),
                        PATIENCE);
        try {
            return client.join(storeId, profile);
        } catch (JoinException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e.advice());
        }
    }
}
