package io.hadron.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.ClientBuilder;
import io.hadron.client.HadronClient;
import io.hadron.ddl.SourceFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A connector on a thread of the test's process. */
final class RunningConnector implements AutoCloseable {
    private static final String METRICS = "Metrics at ";

    private final List<String> said = new CopyOnWriteArrayList<>();
    private final Thread thread;

    RunningConnector(ClientBuilder builder, String namespace, String file) throws IOException {
        this(builder, namespace, file, _ -> {});
    }

    /** The listener gets each message on the connector's thread, which waits for it. */
    RunningConnector(
            ClientBuilder builder, String namespace, String file, Consumer<String> listener)
            throws IOException {
        OutboxConfig config =
                OutboxConfig.parse(new SourceFile(file, Files.readString(Path.of(file))), Map.of());
        thread =
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> {
                            try (HadronClient client = builder.onNotice(said::add).connect()) {
                                new Connector(
                                                config,
                                                client,
                                                namespace,
                                                listener.andThen(said::add))
                                        .run();
                            } catch (OutboxException e) {
                                said.add("Ended: " + e.getMessage() + "; " + e.advice());
                            }
                        });
    }

    String messages() {
        return String.join("\n", said);
    }

    /** Waits for a message that contains this text, and returns the rest of it. */
    String awaitMessage(String text) {
        OutboxFixture.eventually(() -> assertThat(messages()).contains(text));
        String line = said.stream().filter(each -> each.contains(text)).findFirst().orElseThrow();
        return line.substring(line.indexOf(text) + text.length());
    }

    String metrics() throws IOException {
        try (InputStream page = URI.create(awaitMessage(METRICS)).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        assertThat(thread.join(OutboxFixture.SOON)).as("the connector has ended").isTrue();
    }
}
