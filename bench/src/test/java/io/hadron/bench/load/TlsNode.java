package io.hadron.bench.load;

import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Starts a node on free ports of loopback, with the certificate of {@code localhost}. */
public final class TlsNode {
    private TlsNode() {}

    public static HadronNode start(Path data, CertificateFolder certs, Map<String, String> more)
            throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("HADRON_NODE_DATA", data.toString());
        settings.put("HADRON_LISTEN_HOST", "127.0.0.1");
        settings.put("HADRON_LISTEN_PORT", "0");
        settings.put("HADRON_ADMIN_PORT", "0");
        settings.put("HADRON_CONTROLLER_PORT", "0");
        settings.put("HADRON_NETWORK_HANDSHAKE_TIMEOUT", "1m");
        settings.put(
                "HADRON_LISTEN_TLS_CERTIFICATE", certs.nodeCertificate("localhost").toString());
        settings.put("HADRON_LISTEN_TLS_KEY", certs.nodeKey("localhost").toString());
        return HadronNode.start(ConfigLoader.fromEnvironment(settings), "test");
    }
}
