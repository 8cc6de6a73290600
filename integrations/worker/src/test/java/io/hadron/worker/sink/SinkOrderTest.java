package io.hadron.worker.sink;

import static io.hadron.worker.OneConnector.withLastRetry;
import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.plugin.Batching;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SinkOrderTest {
    private final Queue<Integer> written = new ConcurrentLinkedQueue<>();
    private final AtomicInteger writes = new AtomicInteger();
    private static final TestCluster CLUSTER = TestCluster.start();
    private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);

    @AfterEach
    void stopWorkers() {
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private record OrderedSink(Batching batching, Sink code) implements SinkFactory, Sink {
        @Override
        public String name() {
            return "test";
        }

        @Override
        public Sink open(Context context) {
            return this;
        }

        @Override
        public boolean keepsOrder() {
            return true;
        }

        @Override
        public void write(List<Message> batch, Emitter out) throws Exception {
            code.write(batch, out);
        }
    }

    /** A batch with a failing number is not stored. */
    private Worker start(String name, Batching batching, IntPredicate fails, Exception failure) {
        Sink code =
                (batch, _) -> {
                    List<Integer> numbers =
                            batch.stream()
                                    .map(message -> Integer.valueOf("" + message.valueText()))
                                    .toList();
                    if (numbers.stream().anyMatch(fails::test)) {
                        throw failure;
                    }
                    written.addAll(numbers);
                    writes.incrementAndGet();
                };
        return tenant.worker(
                tenant.options(name)
                        .timing(withLastRetry(Duration.ofSeconds(5)))
                        .factories(new OrderedSink(batching, code)));
    }

    private void publish(int count, IntFunction<Integer> key) {
        connector.publish(
                IntStream.range(0, count).mapToObj(i -> Event.record("k" + key.apply(i), "" + i)));
    }

    private void assertInOrder(int count, IntFunction<Integer> key) {
        assertThat(written.stream().distinct()).hasSize(count);
        assertThat(written.stream().distinct().collect(Collectors.groupingBy(key::apply)).values())
                .allSatisfy(ofKey -> assertThat(ofKey).isSorted());
    }

    @ParameterizedTest
    @CsvSource({"1KiB", "100MiB"})
    void oneKeyFillsWholeBatchesOnCreditAndByPulls(String largest) {
        connector.apply("Stream", "in", "maxRecordSize: " + largest);
        connector.apply("sink: test, input: in, ordering: key");
        publish(2_000, _ -> 0);
        start("w", new Batching(500, 1 << 20, Duration.ofHours(1)), _ -> false, new IOException());
        connector.awaitLag(0);
        assertInOrder(2_000, _ -> 0);
        assertThat(writes).hasValue(4);
    }

    @Test
    void refusedRecordsOfOneKeyAreParkedAloneAndReturnInOrder() {
        AtomicBoolean refusing = new AtomicBoolean(true);
        connector.apply("sink: test, input: in, ordering: key");
        publish(500, _ -> 0);
        start("w", Batching.DEFAULT, i -> i % 50 == 7 && refusing.get(), new Fatal("No."));
        connector.awaitLag(0);
        assertInOrder(490, _ -> 0);
        written.clear();
        refusing.set(false);
        connector.retryOutOfOrder();
        await("the retry", () -> written.size() >= 10);
        assertInOrder(10, _ -> 0);
    }

    @ParameterizedTest
    @CsvSource({"1KiB, 0", "100MiB, 20"})
    void failingKeysHoldOnlyThemselvesAndKeepTheirOrderOverAKill(String largest, int lingerMs) {
        AtomicBoolean failing = new AtomicBoolean(true);
        IntPredicate fails = i -> i >= 200 && i < 350 && failing.get();
        Batching batching = new Batching(50, 1 << 20, Duration.ofMillis(lingerMs));
        connector.apply("Stream", "in", "partitions: 2, maxRecordSize: " + largest);
        connector.apply("sink: test, input: in, ordering: key, parallel: 3");
        Worker first = start("a", batching, fails, new IOException("500"));
        start("b", batching, fails, new IOException("500"));
        connector.awaitMembers(2);
        publish(2_000, i -> i % 200);
        connector.awaitLag(150 * 9);
        assertInOrder(2_000 - 150 * 9, i -> i % 200);
        failing.set(false);
        tenant.kill(first);
        connector.awaitLag(0);
        assertInOrder(2_000, i -> i % 200);
    }

    @ParameterizedTest
    @CsvSource({"1, none", "100, none", "100, key"})
    void thousandsOfFailingRecordsAtTheStartStopNoOther(int records, String ordering) {
        connector.apply("sink: test, input: in, parallel: 4, ordering: " + ordering);
        publish(2_020, i -> i);
        start(
                "w",
                new Batching(records, 1 << 20, Duration.ZERO),
                i -> i < 2_000,
                new IOException("409"));
        await("the good records", () -> written.size() >= 20);
        assertThat(connector.parked()).isEmpty();
    }

    @Test
    void oneFailingRecordDoesNotHoldItsBatch() {
        connector.apply("sink: test, input: in");
        publish(50, i -> i);
        start(
                "w",
                new Batching(50, 1 << 20, Duration.ofHours(1)),
                i -> i == 9,
                new IOException("500"));
        connector.awaitLag(1);
        assertThat(written).hasSize(49);
    }
}
