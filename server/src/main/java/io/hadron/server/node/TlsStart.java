package io.hadron.server.node;

import io.hadron.proto.tls.Certificates;
import io.hadron.proto.tls.TlsFileException;
import io.hadron.server.config.ListenerConfig;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.network.NodePorts;
import io.hadron.server.tls.ListenerTls;
import io.hadron.server.tls.ServedCertificate;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the certificates before the node touches its data, and reports names that they lack. */
final class TlsStart {
    private static final Logger LOG = LoggerFactory.getLogger(TlsStart.class);

    private TlsStart() {}

    static ListenerTls open(ServerConfig config, NodePorts ports, BrokerMetrics metrics)
            throws NodeStartException {
        ListenerTls tls;
        try {
            tls = ports.tls();
        } catch (TlsFileException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e.advice());
        }
        if (config.listen().tls().isSet()) {
            warnings(config, tls.certificates().getFirst().hosts()).forEach(LOG::warn);
        }
        for (ListenerConfig listener : config.listeners()) {
            String section = listener.tls().isSet() ? listener.setting("tls") : "listen.tls";
            tls.certificates().stream()
                    .filter(served -> served.section().equals(section))
                    .forEach(served ->
                            warnings(config, listener, served.hosts()).forEach(LOG::warn));
        }
        measure(tls, metrics);
        return tls;
    }

    static List<String> warnings(
            ServerConfig config, ListenerConfig listener, List<String> certified) {
        List<String> warnings = new ArrayList<>();
        String host = listener.addressForClients(config.listen(), 0).host();
        if (certified.stream().noneMatch(name -> covers(name, host))) {
            warnings.add(
                    "the certificate of the listener "
                            + listener.name()
                            + " is for "
                            + Certificates.shown(certified)
                            + ", but its clients are sent to "
                            + host
                            + ". Add that name to the certificate, or set another one in "
                            + listener.setting("tls")
                            + ".");
        }
        return warnings;
    }

    static List<String> warnings(ServerConfig config, List<String> certified) {
        List<String> warnings = new ArrayList<>();
        String host = config.listen().hostForClients();
        if (certified.stream().noneMatch(name -> covers(name, host))) {
            warnings.add(
                    "the certificate of listen.tls is for "
                            + Certificates.shown(certified)
                            + ", but clients are sent to "
                            + host
                            + ". Set listen.advertisedHost to a name in the certificate.");
        }
        return warnings;
    }

    private static boolean covers(String name, String host) {
        try {
            return InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException notAddresses) {
            return name.equalsIgnoreCase(host)
                    || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
        }
    }

    private static void measure(ListenerTls tls, BrokerMetrics metrics) {
        metrics.counter(
                "hadron.tls.handshakes.failed",
                "Failed TLS handshakes on the broker and admin ports",
                () -> tls.broker().failedHandshakes() + tls.admin().failedHandshakes());
        metrics.gauge(
                "hadron.tls.handshakes.open",
                "Unfinished TLS handshakes",
                () -> tls.broker().openHandshakes() + tls.admin().openHandshakes());
        for (ServedCertificate each : tls.certificates()) {
            metrics.gauge(
                    "hadron.tls.certificate.expiry.timestamp.seconds",
                    "Expiry of the certificate in use, as Unix time",
                    "section",
                    each.section(),
                    () -> (double) each.expiry().getEpochSecond());
            metrics.gauge(
                    "hadron.tls.certificate.due",
                    "1 if the certificate expires soon or has expired",
                    "section",
                    each.section(),
                    () -> each.isDue() ? 1 : 0);
            metrics.gauge(
                    "hadron.tls.files.refused",
                    "1 if changed certificate files are unusable",
                    "section",
                    each.section(),
                    () -> each.refusesFiles() ? 1 : 0);
        }
    }
}
