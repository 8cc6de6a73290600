package io.hadron.server.tls;

import io.hadron.proto.tls.TlsFileException;
import io.hadron.server.config.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The TLS of a node's broker port and admin port. Without certificates it loads no library and
 * starts no thread.
 *
 * @param certificates one for each section that is set
 */
public record ListenerTls(PortTls broker, PortTls admin, List<ServedCertificate> certificates)
        implements AutoCloseable {
    /**
     * Reads the certificates, and watches their files until {@link #close}.
     *
     * @param brokerNames server names with their own TLS on the broker port
     */
    public static ListenerTls open(
            ServerConfig config, Map<String, Supplier<CompletableFuture<Offer>>> brokerNames)
            throws TlsFileException {
        List<ServedCertificate> all = new ArrayList<>();
        try {
            ServedCertificate broker = null;
            if (config.listen().tls().isSet()) {
                broker = ServedCertificate.open("listen.tls", config.listen().tls());
                all.add(broker);
            }
            ServedCertificate admin = broker;
            if (config.admin().enabled() && config.admin().tls().isSet()) {
                admin = ServedCertificate.open("admin.tls", config.admin().tls());
                all.add(admin);
            }
            return new ListenerTls(
                    new PortTls(config, broker, brokerNames),
                    new PortTls(config, admin, Map.of()),
                    List.copyOf(all));
        } catch (TlsFileException e) {
            all.forEach(ServedCertificate::close);
            throw e;
        }
    }

    @Override
    public void close() {
        certificates.forEach(ServedCertificate::close);
    }
}
