package io.hadron.server.tls;

import io.hadron.proto.tls.TlsFileException;
import io.hadron.server.config.ListenerConfig;
import io.hadron.server.config.ServerConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The TLS of a node's ports for clients. Without certificates it loads no library and starts no
 * thread.
 *
 * @param further by the name of the listener
 * @param certificates one for each section that is set
 */
public record ListenerTls(
        PortTls broker,
        PortTls admin,
        Map<String, PortTls> further,
        List<ServedCertificate> certificates)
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
            PortTls main =
                    new PortTls(
                            config,
                            broker,
                            brokerNames,
                            config.refusesPlain(config.listen().tls()));
            Map<String, PortTls> further = new HashMap<>();
            for (ListenerConfig listener : config.listeners()) {
                ServedCertificate own = broker;
                if (listener.tls().isSet()) {
                    own = ServedCertificate.open(listener.setting("tls"), listener.tls());
                    all.add(own);
                }
                boolean refusesPlain = config.refusesPlain(listener.tlsOr(config.listen()));
                further.put(listener.name(), new PortTls(main, own, refusesPlain));
            }
            return new ListenerTls(
                    main,
                    new PortTls(
                            config,
                            admin,
                            Map.of(),
                            config.refusesPlain(config.admin().tlsOr(config.listen()))),
                    Map.copyOf(further),
                    List.copyOf(all));
        } catch (TlsFileException e) {
            all.forEach(ServedCertificate::close);
            throw e;
        }
    }

    /** Returns the ports of the broker's and Kafka's protocols. */
    public List<PortTls> forClients() {
        return Stream.concat(Stream.of(broker), further.values().stream()).toList();
    }

    public PortTls of(ListenerConfig listener) {
        return Objects.requireNonNull(further.get(listener.name()));
    }

    @Override
    public void close() {
        certificates.forEach(ServedCertificate::close);
    }
}
