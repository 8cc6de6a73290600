package io.hadron.server.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.admin.ChangeSet;
import io.hadron.launch.LocalPorts;
import io.hadron.server.config.ConfigLoader;
import io.hadron.server.node.HadronNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node in this process that can be restarted, with a client. */
public final class RunningNode implements AutoCloseable {
    static final String EVENTS = "_hadron/events";
    static final String AUDIT = "_hadron/audit";
    static final String METRICS = "_hadron/metrics";

    final Map<String, String> settings = new HashMap<>();
    final String address;
    public HadronClient client;
    String token = "";
    private @Nullable HadronNode node;

    public RunningNode(Path data, Map<String, String> more) throws Exception {
        for (String port : List.of("LISTEN", "CONTROLLER", "PEER")) {
            settings.put("HADRON_" + port + "_PORT", Integer.toString(LocalPorts.free()));
        }
        settings.put("HADRON_NODE_DATA", data.toString());
        settings.put("HADRON_ADMIN_ENABLED", "false");
        settings.put("HADRON_STORAGE_RETENTION_INTERVAL", "1s");
        settings.putAll(more);
        address = "127.0.0.1:" + settings.get("HADRON_LISTEN_PORT");
        start();
    }

    public void restart() throws Exception {
        close();
        start();
    }

    private void start() throws Exception {
        node = HadronNode.start(ConfigLoader.fromEnvironment(settings), "test");
        client = connect(token);
    }

    HadronClient connect(String secret) {
        var builder =
                HadronClient.builder("hadron://" + address)
                        .connectTimeout(Duration.ofSeconds(90))
                        .requestTimeout(Duration.ofSeconds(90));
        return (secret.isEmpty() ? builder : builder.token(secret)).connect();
    }

    static ChangeSet document(String kind, String name, String spec) {
        return ChangeSet.of(
                "test.yaml",
                "{kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(kind, name, spec));
    }

    public void apply(String kind, String name, String spec) {
        client.admin().apply(document(kind, name, spec));
    }

    void publish(String stream) {
        try (Publisher publisher = client.publisher(stream)) {
            publisher.publish(Event.record((String) null, "value"));
        }
    }

    String yaml(String systemStream) {
        return client.admin().get("Stream", "_hadron", systemStream).getFirst().yaml();
    }

    public List<Message> records(String stream) {
        return records(client, stream);
    }

    static List<Message> records(HadronClient client, String stream) {
        List<Message> found = new ArrayList<>();
        try (Reader reader = client.reader(stream).open()) {
            while (!reader.caughtUp() && !Thread.currentThread().isInterrupted()) {
                Optional.ofNullable(reader.poll(Duration.ofMillis(10))).ifPresent(found::add);
            }
        }
        return found;
    }

    List<String> values(String stream) {
        return records(stream).stream().map(Message::valueText).toList();
    }

    /** The names of the tests' namespaces in a stream, and its gaps. */
    List<String> namespacesIn(String stream) {
        return records(stream).stream()
                .map(record ->
                        String.valueOf(record.type()).endsWith(".gap")
                                ? "Namespace/gap"
                                : String.valueOf(record.subject()))
                .filter(subject -> subject.matches("Namespace/[a-z].*"))
                .map(subject -> subject.substring(subject.indexOf('/') + 1))
                .toList();
    }

    void awaitAudit(String... parts) {
        soon(() ->
                assertThat(values(AUDIT))
                        .anySatisfy(json -> assertThat(json.replace('"', '\'')).contains(parts)));
    }

    static void soon(Runnable check) {
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(check::run);
    }

    @Override
    public void close() {
        if (node != null) {
            client.close();
            node.close();
            node = null;
        }
    }
}
