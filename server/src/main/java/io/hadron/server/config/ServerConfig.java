package io.hadron.server.config;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.SecurityMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All settings of one node. Relations between sections are checked here. */
public record ServerConfig(
        @Section("The node's name, data directory and properties.") NodeConfig node,
        @Section("The cluster that this node belongs to or joins.") ClusterConfig cluster,
        @Section("The enforcement of TLS, tokens and permissions.") SecurityConfig security,
        @Section("The address of the broker port.") ListenConfig listen,
        @Section("The HTTP port for the console, the API, health, readiness and metrics.")
                AdminConfig admin,
        @Section("The port for Kafka's clients. It shares listen.tls and the limits.")
                KafkaConfig kafka,
        @Section(
                        "Further ports for clients, such as those of another network. A client gets the addresses of the listener by which it came. All listeners share the limits.")
                List<ListenerConfig> listeners,
        @Section("Links to other clusters.") LinksConfig links,
        @Section("The schema registry with which the console and the commands decode records.")
                SchemaRegistryConfig schemaRegistry,
        @Section("The network between the nodes.") PeerConfig peer,
        @Section("The pace at which replicas that are behind catch up.")
                ReplicationConfig replication,
        @Section("This node's part of the cluster controller.") ControllerConfig controller,
        @Section("The store on disk.") StoreConfig storage,
        @Section("The object storage for the old records of streams.") TierConfig tier,
        @Section("Threads and memory of partitions.") ShardsConfig shards,
        @Section("Limits for clients.") LimitsConfig limits,
        @Section("Threads, buffers and timeouts of client connections.") NetworkConfig network,
        @Section("Log messages.") LogConfig log) {
    /** Direct memory left for batches that are read from disk. */
    private static final DataSize ROOM_FOR_READS = DataSize.ofMib(64);

    private static final DataSize LEAST_ROOM_FOR_ARRIVALS = DataSize.ofMib(32);

    private static final int STRONG_SECRET_LENGTH = 32;

    public ServerConfig {
        DataSize needed =
                limits.inbound().plus(shards.tailCache()).plus(tier.memory()).plus(ROOM_FOR_READS);
        Checks.that(
                limits.directMemory().compareTo(needed) >= 0,
                "limits.directMemory ("
                        + limits.directMemory()
                        + ") must be at least limits.inbound + shards.tailCache"
                        + (tier.isSet() ? " + tier.cache" : "")
                        + " + 64MiB ("
                        + needed
                        + ")");
        Checks.that(
                !admin.enabled() || admin.port() == 0 || admin.port() != listen.port(),
                "admin.port and listen.port must differ, both are " + listen.port());
        Checks.that(
                controller.port() == 0 || controller.port() != listen.port(),
                "controller.port and listen.port must differ, both are " + listen.port());
        Checks.that(
                peer.port() == 0
                        || (peer.port() != listen.port() && peer.port() != controller.port()),
                "peer.port must differ from listen.port and controller.port, it is " + peer.port());
        Checks.that(
                !kafka.enabled()
                        || kafka.port() == 0
                        || !List.of(
                                        listen.port(),
                                        admin.enabled() ? admin.port() : 0,
                                        controller.port(),
                                        peer.port())
                                .contains(kafka.port()),
                "kafka.port must differ from the node's other ports, it is " + kafka.port());
        listeners = List.copyOf(listeners);
        if (!listeners.isEmpty()) {
            Map<String, HostPort> ports = new LinkedHashMap<>();
            ports.put("listen.port", new HostPort(listen.host(), listen.port()));
            ports.put(
                    "kafka.port", new HostPort(listen.host(), kafka.enabled() ? kafka.port() : 0));
            ports.put("admin.port", new HostPort(admin.host(), admin.enabled() ? admin.port() : 0));
            ports.put("peer.port", new HostPort(peer.host(), peer.port()));
            ports.put("controller.port", new HostPort(controller.host(), controller.port()));
            ListenerConfig.check(listeners, listen, kafka, ports);
        }
        if (security.mode() == SecurityMode.REQUIRED) {
            strong("cluster.secret", cluster.secret());
            strong("cluster.otherSecret", cluster.otherSecret());
        }
        if (!cluster.secret().isEmpty()) {
            Checks.that(
                    security.mode() != SecurityMode.OPEN || !listen.tls().demandsCertificate(),
                    "listen.tls.clients is required, but the nodes of an open cluster connect to each"
                            + " other without TLS. Set security.mode to required, or first to mixed in a"
                            + " running cluster");
            findable("controller", controller.addressForPeers(controller.port()));
            findable("peer", peer.addressForPeers(peer.port()));
        }
    }

    /** A stranger can test guesses of a secret offline, against the public node key. */
    private static void strong(String name, String secret) {
        Checks.that(
                secret.isEmpty() || secret.length() >= STRONG_SECRET_LENGTH,
                name
                        + " must have at least 32 characters if security.mode is required. Make one"
                        + " with `openssl rand -hex 32`. A running cluster replaces its secret in"
                        + " mixed: see \"Replace the secret\" in the cluster guide");
    }

    private static void findable(String section, HostPort address) {
        Checks.that(
                !address.isAnywhere(),
                section
                        + ".advertised must name this machine: other nodes cannot connect to "
                        + section
                        + ".host "
                        + address.host());
    }

    /**
     * Memory for batches from other nodes that are not on disk yet: the direct memory that client
     * requests, the caches and reads from disk leave free.
     */
    public DataSize roomForArrivals() {
        long left =
                limits.directMemory().bytes()
                        - limits.inbound().bytes()
                        - shards.tailCache().bytes()
                        - tier.memory().bytes()
                        - ROOM_FOR_READS.bytes();
        return new DataSize(Math.max(left, LEAST_ROOM_FOR_ARRIVALS.bytes()));
    }

    /** Returns true if the listener with this name has a certificate. */
    public boolean offersTls(String listener) {
        return listen.tls().isSet()
                || listeners.stream()
                        .anyMatch(one -> one.name().equals(listener) && one.tls().isSet());
    }

    /** Returns true if a port for clients, with this TLS in effect, refuses plain connections. */
    public boolean refusesPlain(TlsConfig port) {
        return switch (security.mode()) {
            case OPEN -> port.demandsCertificate() || listen.tls().demandsCertificate();
            case MIXED -> false;
            case REQUIRED -> port.isSet();
        };
    }

    /** Names the ports that other machines can reach, except the one that the secret guards. */
    List<String> portsOffLoopback() {
        Map<String, String> hosts = new LinkedHashMap<>();
        hosts.put("listen.port", listen.host());
        listeners.forEach(one -> hosts.put(one.setting("port"), one.boundAddress(listen).host()));
        hosts.put("controller.port", controller.host());
        if (admin.enabled()) {
            hosts.put("admin.port", admin.host());
        }
        hosts.values().removeIf(HostPort::isLocal);
        return List.copyOf(hosts.keySet());
    }

    /** Returns the bound hosts of the ports for clients that have no certificate, by setting. */
    Map<String, String> portsWithoutTls() {
        Map<String, String> hosts = new LinkedHashMap<>();
        if (listen.tls().isSet()) {
            return hosts;
        }
        hosts.put("listen.port", listen.host());
        listeners.stream()
                .filter(one -> !one.tls().isSet())
                .forEach(one -> hosts.put(one.setting("port"), one.boundAddress(listen).host()));
        if (admin.enabled() && !admin.tls().isSet()) {
            hosts.put("admin.port", admin.host());
        }
        return hosts;
    }

    /** The configuration with defaults only. */
    public static ServerConfig defaults() {
        return ConfigLoader.parse("defaults", "");
    }

    /** With auto, a port that was opened for monitoring is never an easier way to the data. */
    public boolean servesApi() {
        boolean guarded =
                security.mode() == SecurityMode.REQUIRED
                        && (!listen.tls().demandsCertificate()
                                || admin.tlsOr(listen).demandsCertificate());
        return admin.enabled()
                && switch (admin.api()) {
                    case ON -> true;
                    case OFF -> false;
                    case AUTO -> HostPort.isLocal(admin.host()) || guarded;
                };
    }
}
