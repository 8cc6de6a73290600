package io.hadron.server.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.server.fixture.InProcessNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node in this process that can be restarted, with a client. */
public final class RunningNode extends InProcessNode {
    static final String EVENTS = "_hadron/events";
    static final String AUDIT = "_hadron/audit";
    static final String METRICS = "_hadron/metrics";

    public HadronClient client;
    String token = "";

    public RunningNode(Path data, Map<String, String> more) {
        super(data, withDefaults(more, "admin.enabled=false", "storage.retentionInterval=1s"));
        client = connect(token);
    }

    /** Also replaces the client with one that presents {@link #token}. */
    @Override
    public void restart(String... changes) {
        client.close();
        super.restart(changes);
        client = connect(token);
    }

    @Override
    public synchronized HadronClient client() {
        return client;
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
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(100)).untilAsserted(check::run);
    }

    @Override
    public synchronized void close() {
        client.close();
        super.close();
    }
}
