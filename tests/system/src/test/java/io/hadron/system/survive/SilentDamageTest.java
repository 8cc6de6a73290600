package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.server.fixture.InProcessCluster;
import io.hadron.server.reads.Scrub;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Stored batches go bad on one node of three, and nobody reads them: they are found, and made anew
 * from the other replicas.
 */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@Tag("slow")
class SilentDamageTest {
    private static final int RECORDS = 100;
    private static final int STEP = 8 << 10;
    private static final String ALL_SOUND =
            "(?s).*checked [1-9][0-9]{5,} bytes of [0-9]+ logs, 0 of them are damaged.*";

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger nodes = (Logger) LoggerFactory.getLogger("io.hadron");
    private final Logger scrub = (Logger) LoggerFactory.getLogger(Scrub.class);

    @BeforeEach
    void listen() {
        lines.start();
        nodes.addAppender(lines);
        scrub.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        scrub.setLevel(null);
        nodes.detachAppender(lines);
    }

    /** The log of all nodes. Only the damaged one checks its store within the test. */
    private String log() {
        synchronized (lines) {
            return lines.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .collect(Collectors.joining("\n"));
        }
    }

    @Test
    void isFoundAndRepairedWithoutAReader() throws IOException {
        try (InProcessCluster cluster = new InProcessCluster(3)) {
            HadronClient client = cluster.client();
            publish(client);
            RealCluster.awaitWell(client);
            cluster.stop(2); // all that is in the log goes to tables
            assertThat(spoil(cluster.data(2).resolve("store"))).isPositive();
            cluster.restart(2, "storage.scrubInterval=1s", "storage.scrubRate=64MiB");
            await("the damage is found")
                    .atMost(Duration.ofSeconds(90))
                    .until(() -> log().contains("drops its damaged copy"));
            RealCluster.awaitWell(client);
            int repaired = log().length();
            await("all is there, and sound")
                    .atMost(Duration.ofSeconds(90))
                    .until(() -> log().substring(repaired).matches(ALL_SOUND));
        }
    }

    private static void publish(HadronClient client) {
        Streams.apply(
                client,
                """
                kind: Stream
                metadata: {name: silent}
                spec: {replicas: 3}
                """);
        Random random = new Random(5);
        for (int i = 0; i < RECORDS; i++) {
            byte[] noise = new byte[8_000];
            random.nextBytes(noise);
            Streams.publish(client, "silent", 1, n -> Event.record(null, noise));
        }
    }

    /** Flips bits in all its files of batches, here and there. */
    private static int spoil(Path store) throws IOException {
        int flipped = 0;
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file :
                    files.filter(f -> f.toString().matches(".*\\.(blob|payload)")).toList()) {
                try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                    for (long at = STEP; at < bytes.length() - STEP; at += STEP) {
                        bytes.seek(at);
                        int was = bytes.read();
                        bytes.seek(at);
                        bytes.write(was ^ 0x10);
                        flipped++;
                    }
                }
            }
        }
        return flipped;
    }
}
