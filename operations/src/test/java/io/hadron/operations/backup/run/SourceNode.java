package io.hadron.operations.backup.run;

import io.hadron.client.HadronClient;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A node in this process that compacts and trims promptly. */
final class SourceNode implements AutoCloseable {
    final HadronClient client;
    private final HadronNode node;

    SourceNode(Path data) throws Exception {
        node =
                HadronNode.start(
                        ConfigLoader.fromEnvironment(
                                Map.of(
                                        "HADRON_NODE_DATA",
                                        data.toString(),
                                        "HADRON_LISTEN_PORT",
                                        "0",
                                        "HADRON_ADMIN_PORT",
                                        "0",
                                        "HADRON_PEER_PORT",
                                        "0",
                                        "HADRON_CONTROLLER_PORT",
                                        "0",
                                        "HADRON_STORAGE_RETENTION_INTERVAL",
                                        "100ms")),
                        "test");
        client =
                HadronClient.builder("hadron://127.0.0.1:" + node.port())
                        .connectTimeout(Duration.ofMinutes(1))
                        .requestTimeout(Duration.ofMinutes(1))
                        .connect();
    }

    @Override
    public void close() {
        client.close();
        node.close();
    }
}
