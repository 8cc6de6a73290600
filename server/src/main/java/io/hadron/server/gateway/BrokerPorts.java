package io.hadron.server.gateway;

import io.hadron.server.config.HostPort;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** The way from a gateway to the broker ports of its cluster. */
public interface BrokerPorts {
    /** TLS with the node key. */
    record Keys(String serverName, KeyManager own, TrustManager pinned) {}

    /** Returns the IP addresses at which a node may listen, the likeliest first. Blocks. */
    List<HostPort> addressesOf(int node);

    /** Returns null if the nodes talk without TLS. Blocks. */
    @Nullable Keys keys();

    /** Returns a text for HELLO that gives the connection this address, and no rights of a node. */
    String voucher(String address);
}
