package io.hadron.links.kafka;

/** The address of one of Kafka's brokers. An IPv6 host has no brackets. */
public record BrokerAddress(String host, int port) {
    static BrokerAddress parse(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        return new BrokerAddress(
                hostAndPort.substring(0, colon).replaceAll("[\\[\\]]", ""),
                Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
