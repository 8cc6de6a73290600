package io.hadron.server.config;

/** The address of the broker port. */
public record ListenConfig(
        @Setting(value = "127.0.0.1", doc = "Address to bind. 0.0.0.0 serves all interfaces.")
                String host,
        @Setting(value = "7400", doc = "Broker port; 0 takes any free one.") int port,
        @Setting(value = "", doc = "Host that clients connect to; empty means listen.host.")
                String advertisedHost,
        @Setting(value = "0", doc = "Port that clients connect to; 0 means the bound port.")
                int advertisedPort,
        @Section("TLS for clients. Connections between nodes need no certificate.") TlsConfig tls) {
    public ListenConfig {
        Checks.host("listen.host", host);
        Checks.port("listen.port", port);
        Checks.port("listen.advertisedPort", advertisedPort);
        tls.check("listen.tls");
        if (!advertisedHost.isEmpty()) {
            Checks.host("listen.advertisedHost", advertisedHost);
        }
    }

    /** The host that clients connect to. */
    public String hostForClients() {
        return advertisedHost.isEmpty() ? host : advertisedHost;
    }

    /** The port that clients connect to, once the server is bound. */
    public int portForClients(int boundPort) {
        return advertisedPort == 0 ? boundPort : advertisedPort;
    }
}
