package io.hadron.bench.load;

import io.hadron.server.certs.CertificateFolder;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.util.Map;

/** Starts a node on free ports of loopback, with the certificate of {@code localhost}. */
public final class TlsNode {
    private TlsNode() {}

    public static InProcessNode start(
            Path data, CertificateFolder certs, Map<String, String> more) {
        return new InProcessNode(
                data,
                InProcessNode.withDefaults(
                        more,
                        "listen.tls.certificate=" + certs.nodeCertificate("localhost"),
                        "listen.tls.key=" + certs.nodeKey("localhost")));
    }
}
