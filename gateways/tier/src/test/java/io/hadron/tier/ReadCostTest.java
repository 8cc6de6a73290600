package io.hadron.tier;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the requests of real readers, with packs and a cache of the default sizes. */
@Tag("campaign")
class ReadCostTest {
    private static final int RECORD_BYTES = 16 << 10;
    private static final int RECORDS = (256 << 20) / RECORD_BYTES;

    /** A quarter of the 300 for a GiB, and a few to get started. */
    private static final int MOST_REQUESTS = 78;

    @AutoClose private final TieredCluster cluster = new TieredCluster(1);

    @Test
    void sequentialReadersFetchRunsOfPiecesAndRandomOnesAllFinish() throws Exception {
        long first = fill();
        cluster.bucket.delay(Duration.ofMillis(50));
        long before = cluster.bucket.gets();
        try (Reader reader = cluster.client().reader("old").open()) {
            for (int i = 0; i < RECORDS; i++) {
                assertThat(reader.poll(PATIENCE).offset()).isEqualTo(first + i);
            }
        }
        assertThat(cluster.bucket.gets() - before).isLessThan(MOST_REQUESTS);

        before = cluster.bucket.gets();
        cluster.apply("Group", "old", "stream: old, start: first");
        try (Consumer member = cluster.client().subscription("old").group("old").open()) {
            for (int i = 0; i < RECORDS; i++) {
                member.poll(PATIENCE).ack();
            }
        }
        assertThat(cluster.bucket.gets() - before).isLessThan(MOST_REQUESTS);
        readAtRandom(first);
    }

    private void readAtRandom(long first) throws Exception {
        List<HadronClient> clients =
                Stream.generate(() -> cluster.builder().connect()).limit(10).toList();
        List<Callable<Long>> readers =
                new Random(1)
                        .ints(1_000, 0, RECORDS)
                        .<Callable<Long>>mapToObj(index ->
                                () -> {
                                    try (Reader reader =
                                            clients.get(index % clients.size())
                                                    .reader("old")
                                                    .from(StartAt.offset(first + index))
                                                    .bufferBytes(64 << 10)
                                                    .open()) {
                                        return reader.poll(PATIENCE.multipliedBy(3)).offset()
                                                - index;
                                    }
                                })
                        .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var reader : threads.invokeAll(readers)) {
                assertThat(reader.get()).isEqualTo(first);
            }
        } finally {
            clients.forEach(HadronClient::close);
        }
    }

    /** Returns the first record's offset once all records have left the disk. */
    private long fill() {
        cluster.apply("Stream", "old", "partitions: 1");
        Random random = new Random(1);
        Publisher publisher = cluster.client().publisher("old");
        long first = publisher.publish(Event.record("key", "first")).offset();
        for (int i = 1; i < RECORDS; i++) {
            byte[] value = new byte[RECORD_BYTES];
            random.nextBytes(value);
            var _ = publisher.publishAsync(Event.record(null, value));
        }
        publisher.close();
        cluster.apply("Stream", "old", "partitions: 1, retention: {local: {time: 1s}}");
        patiently()
                .atMost(PATIENCE.multipliedBy(3))
                .until(() -> {
                    var local =
                            ClientTools.of(cluster.client().admin())
                                    .tier()
                                    .status("", "default/old")
                                    .getFirst()
                                    .local();
                    return local != null && local.first() >= first + RECORDS;
                });
        return first;
    }
}
