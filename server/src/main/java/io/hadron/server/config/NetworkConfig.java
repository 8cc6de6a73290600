package io.hadron.server.config;

import io.hadron.core.model.DataSize;
import java.time.Duration;

/** Threads, buffers and timeouts of client connections. */
public record NetworkConfig(
        @Setting(value = "2", doc = "Event loop threads for connections.") int ioThreads,
        @Setting(value = "128KiB", doc = "Bytes read from a socket at a time.")
                DataSize receiveBuffer,
        @Setting(
                        value = "5s",
                        doc =
                                "Each side sends at least this often; a connection that is silent for"
                                        + " three times as long is closed and its messages are"
                                        + " redelivered. A connection that holds nothing carries a frame every"
                                        + " 2.5 heartbeats.")
                Duration heartbeat,
        @Setting(value = "5s", doc = "Time limit for the first message of a new connection.")
                Duration handshakeTimeout,
        @Setting(
                        value = "30s",
                        doc =
                                "Time limit for a frame to arrive completely, plus one second for each 256 KiB.")
                Duration frameTimeout) {
    public NetworkConfig {
        Checks.range("network.ioThreads", ioThreads, 1, 256);
        Checks.range("network.receiveBuffer", receiveBuffer, "1KiB", "1MiB");
        Checks.range("network.heartbeat", heartbeat, "50ms", "5m");
        Checks.range("network.handshakeTimeout", handshakeTimeout, "50ms", "5m");
        Checks.range("network.frameTimeout", frameTimeout, "50ms", "1h");
    }
}
