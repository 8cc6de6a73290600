package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.admin.NodeMode;
import io.hadron.client.admin.ObjectDescription;
import io.hadron.client.admin.ObjectRef;
import io.hadron.proto.batch.Compression;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A compacted stream on three node processes, of which one is away while keys are deleted. */
@Tag("slow")
@Tag("campaign")
@Timeout(900)
class CompactedClusterTest {
    private static final int KEYS = 500;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path folder;
    private final Map<String, String> expected = new TreeMap<>();
    private final Random random = new Random(1);

    /** Returns the last offset. */
    private long write(HadronClient client, Compression compression, double deletions) {
        Map<String, CompletableFuture<Receipt>> newest = new TreeMap<>();
        try (Publisher publisher =
                client.publisher("s", PublisherOptions.defaults().withCompression(compression))) {
            for (int i = 0; i < 4 * KEYS; i++) {
                String key = "k" + random.nextInt(KEYS);
                boolean deletes = random.nextDouble() < deletions;
                var receipt =
                        publisher.publishAsync(
                                deletes
                                        ? Event.tombstone(key)
                                        : Event.record(key, key.repeat(100)));
                expected.remove(key);
                newest.compute(key, (_, _) -> deletes ? null : receipt);
            }
            newest.put("end", publisher.publishAsync(Event.record("end", "end".repeat(100))));
        }
        newest.forEach(
                (key, receipt) -> expected.put(key, receipt.join().offset() + key.repeat(100)));
        return newest.get("end").join().offset();
    }

    private static ObjectDescription.Compaction marks(HadronClient client) {
        return client.admin()
                .describe(new ObjectRef("Stream", "default", "s"))
                .partitions()
                .getFirst()
                .compaction();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(PATIENCE).ignoreExceptions().until(condition);
    }

    @Test
    void aNodeThatWasAwayRevivesNoKey() throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 3);
                HadronClient client = cluster.connect()) {
            Streams.apply(
                    client,
                    "{kind: Stream, metadata: {name: s}, spec: {retention: {compact: true, compactAfter: 1s, tombstoneTime: 1s}}}");
            cluster.awaitWell();
            long before = write(client, Compression.ZSTD, 0);
            until(() -> marks(client).tombstonesRemovedTo() > before);
            int away = RealCluster.leader(client, "s", 0);
            cluster.node(away).kill();
            for (Compression compression :
                    List.of(Compression.NONE, Compression.LZ4, Compression.ZSTD)) {
                long last = write(client, compression, 0.4);
                until(() -> marks(client).compactedTo() > last);
            }
            long end = marks(client).compactedTo();
            assertThat(marks(client).tombstonesRemovedTo()).isLessThanOrEqualTo(before + 1);

            cluster.node(away).start();
            cluster.awaitWell();
            for (int turns = 0; RealCluster.leader(client, "s", 0) != away && turns < 4; turns++) {
                int leader = RealCluster.leader(client, "s", 0);
                client.admin().nodeMode(Integer.toString(leader), NodeMode.CORDONED);
                cluster.node(leader).stop();
                cluster.node(leader).start();
                cluster.awaitWell();
            }
            until(() ->
                    RealCluster.leader(client, "s", 0) == away
                            && marks(client).tombstonesRemovedTo() >= end);

            List<String> read = new ArrayList<>();
            try (Reader reader = client.reader("s").open()) {
                while (!reader.caughtUp()) {
                    Message message = reader.poll(Duration.ofMillis(100));
                    if (message != null) {
                        read.add(message.offset() + message.valueText());
                    }
                }
            }
            assertThat(read).containsExactlyInAnyOrderElementsOf(expected.values());

            Set<String> handled = ConcurrentHashMap.newKeySet();
            try (var _ =
                    client.subscription("s")
                            .group("g")
                            .createGroup()
                            .maxInFlight(7)
                            .handle(message -> {
                                handled.add(message.offset() + message.valueText());
                                return Outcome.ack();
                            })) {
                until(() -> handled.containsAll(read));
            }
            assertThat(handled).hasSameSizeAs(read);
        }
    }
}
