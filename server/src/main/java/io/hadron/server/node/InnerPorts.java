package io.hadron.server.node;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.server.cluster.ClusterSight;
import io.hadron.server.config.HostPort;
import io.hadron.server.gateway.BrokerPorts;
import io.hadron.server.network.NodePorts;
import io.hadron.server.nodekey.NodeKey;
import io.hadron.server.nodekey.NodeTls;
import io.hadron.server.request.Vouchers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the broker ports from inside the cluster. In containers, the address that a node advertises
 * to clients is often out of reach for other nodes.
 *
 * @param bound this node's broker port
 */
record InnerPorts(
        NodeId self,
        HostPort bound,
        Supplier<MetadataView> metadata,
        ClusterSight sight,
        NodePorts ports,
        Vouchers vouchers)
        implements BrokerPorts {
    private static final Logger LOG = LoggerFactory.getLogger(InnerPorts.class);

    @Override
    public List<HostPort> addressesOf(int node) {
        return candidates(new NodeId(node)).stream()
                .flatMap(InnerPorts::resolved)
                .distinct()
                .toList();
    }

    private List<HostPort> candidates(NodeId id) {
        if (id.equals(self)) {
            return List.of(
                    bound.isAnywhere()
                            ? new HostPort(
                                    InetAddress.getLoopbackAddress().getHostAddress(), bound.port())
                            : bound);
        }
        NodeInfo node = metadata.get().node(id);
        if (node == null || node.address().isEmpty() || node.peerAddress().isEmpty()) {
            return List.of();
        }
        HostPort advertised = HostPort.parse("the address of a node", node.address());
        String peerHost = HostPort.parse("the peer address of a node", node.peerAddress()).host();
        try {
            return candidates(sight.boundAddress(node), peerHost, advertised);
        } catch (IOException e) {
            LOG.debug("node {} did not tell its bound address: {}", id, e.getMessage());
            return candidates(new HostPort(peerHost, advertised.port()), peerHost, advertised);
        }
    }

    /** Never dials the loopback address of another machine: here it may be any program's. */
    static List<HostPort> candidates(HostPort bound, String peerHost, HostPort advertised) {
        return Stream.of(bound, advertised)
                .map(address ->
                        address.isAnywhere() || (address.isLocal() && !HostPort.isLocal(peerHost))
                                ? new HostPort(peerHost, address.port())
                                : address)
                .distinct()
                .toList();
    }

    private static Stream<HostPort> resolved(HostPort named) {
        try {
            return Stream.of(InetAddress.getAllByName(named.host()))
                    .map(address -> new HostPort(address.getHostAddress(), named.port()));
        } catch (UnknownHostException e) {
            LOG.debug("the host {} is unknown", named.host());
            return Stream.empty();
        }
    }

    @Override
    public BrokerPorts.@Nullable Keys keys() {
        if (!ports.innerMode().dialsTls()) {
            return null;
        }
        NodeTls tls = ports.nodeKey().await();
        return new BrokerPorts.Keys(NodeKey.SERVER_NAME, tls.keyManager(), tls.trustManager());
    }

    @Override
    public String voucher(String address) {
        return vouchers.issue(address);
    }
}
