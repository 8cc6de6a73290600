package io.hadron.server.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.courier.CourierPort;
import io.hadron.control.session.Failures;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ProduceCall;
import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.SystemFlush;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.audit.AuditEvent;
import io.hadron.server.audit.AuditLine;
import io.hadron.server.audit.AuditQueue;
import io.hadron.server.metrics.NodeFigures;
import io.hadron.server.metrics.NodeFigures.Row;
import io.hadron.server.network.PooledBuffers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The writers of audit and metrics, against a leader that fails on demand. */
class WritersTest {
    private static final RecordSource SOURCE = new RecordSource("/test", new NodeId(1), "p");

    private final Deque<ErrorCode> failures = new ArrayDeque<>();
    private final List<String> stamps = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final List<AuditLine> log = new ArrayList<>();
    private long ids;
    private long nanos;
    private long records;
    private final PooledBuffers buffers = new PooledBuffers(1);
    private final NodeProducer producer = new NodeProducer(() -> ++ids, buffers, this::lead);
    private final AuditQueue queue = new AuditQueue(() -> Instant.EPOCH, () -> nanos, log::add);
    private final AuditWriter audit = new AuditWriter(queue, producer, SOURCE);

    private void lead(ProduceCall call) {
        stamps.add(
                call.batch().producerId()
                        + "/"
                        + call.batch().baseSequence()
                        + "+"
                        + call.batch().count());
        if (!failures.isEmpty()) {
            call.release().run();
            call.answer().failed(Failures.of(failures.remove(), "planned"));
            return;
        }
        BatchReader reader = BatchRecords.open(BatchView.of(call.payload().bytes(), 0));
        while (reader.next()) {
            written.add(new String(reader.record().copyValue(), StandardCharsets.UTF_8));
        }
        call.release().run();
        call.answer().acked(0, 1, false);
    }

    private void change(String object) {
        queue.expectStream(() -> {});
        queue.record(AuditEvent.byNode("APPLY", List.of(object)));
    }

    private void fail(WriterLoop.Round round, ErrorCode code) {
        failures.add(code);
        assertThatThrownBy(round::run).isInstanceOf(RequestFailure.class);
    }

    @Test
    void batchesStayOffTheHeapAndWaitForAFullPool() throws Exception {
        change("a");
        audit.run();
        assertThat(buffers.heldBytes()).isPositive();
        assertThat(buffers.usedBytes()).isZero();

        change("b");
        NodeProducer starved = new NodeProducer(() -> 9, new PooledBuffers(1, 0), this::lead);
        AuditWriter waiting = new AuditWriter(queue, starved, SOURCE);
        assertThatThrownBy(waiting::run).isInstanceOf(RequestFailure.class);
        assertThat(waiting.waiting()).isEqualTo(1);
    }

    @Test
    void aBatchIsRepeatedAsItWasUnlessThePartitionForgotTheProducer() throws Exception {
        change("a");
        fail(audit, ErrorCode.LEADER_CHANGED);
        change("b");
        audit.run();
        change("c");
        fail(audit, ErrorCode.STALE_PRODUCER);
        audit.run();
        assertThat(stamps).containsExactly("1/0+1", "1/0+1", "1/1+1", "1/2+1", "2/0+1");
        assertThat(written).hasSize(3);
    }

    @Test
    void recordsThatCannotBeWrittenGoToTheLog() throws Exception {
        change("huge");
        failures.add(ErrorCode.BATCH_TOO_LARGE);
        audit.run();
        audit.run();
        assertThat(written).singleElement().asString().contains("\"type\":\"gap\"");
        change("sent");
        fail(audit, ErrorCode.UNAVAILABLE);
        change("queued");
        queue.close();
        assertThat(log).map(AuditLine::subject).containsExactly("huge", "sent", "queued");
    }

    private NodeFigures figures() {
        List<Row> streams =
                IntStream.rangeClosed(1, 150)
                        .mapToObj(i -> new Row("s" + i, Map.of("recordsIn", i * records), Map.of()))
                        .toList();
        return new NodeFigures(
                new Row("", Map.of("recordsIn", records), Map.of()),
                streams,
                List.of(),
                List.of(),
                List.of());
    }

    @Test
    void everyTenSecondsASampleHasTheGrowthOfTheBusiest() throws Exception {
        MetricsWriter metrics =
                new MetricsWriter(
                        this::figures, producer, SOURCE, InstantSource.system(), () -> nanos);
        records = 5;
        assertThat(metrics.run()).isEqualTo(10_000);
        nanos = 9_000_000_000L;
        assertThat(metrics.run()).isEqualTo(1_000);
        nanos = 10_000_000_000L;
        records = 7;
        fail(metrics, ErrorCode.UNAVAILABLE);
        nanos = 70_000_000_000L;
        records = 10;
        metrics.run();
        metrics.run();
        assertThat(written).hasSize(3);
        assertThat(written.get(1))
                .contains(
                        "\"intervalMs\":10000,\"totals\":{\"recordsIn\":2}",
                        "[{\"object\":\"s150\",\"recordsIn\":300}",
                        "\"s51\"")
                .doesNotContain("\"s50\"");
        assertThat(written.get(2)).contains("\"intervalMs\":60000,\"totals\":{\"recordsIn\":3}");
    }

    @Test
    void aWatchedNodeSamplesEveryTwoSecondsForAWhile() throws Exception {
        MetricsWriter metrics =
                new MetricsWriter(
                        this::figures, producer, SOURCE, InstantSource.system(), () -> nanos);
        metrics.run();
        metrics.hurry();
        nanos = 2_000_000_000L;
        assertThat(metrics.run()).isEqualTo(2_000);
        assertThat(written).hasSize(2);
        nanos = 60_000_000_000L;
        assertThat(metrics.run()).isEqualTo(10_000);
    }

    @Test
    void aPartitionThatMovesHereBringsNoGrowth() {
        MetricsSampler sampler = new MetricsSampler();
        sampler.sample(pipeline(Map.of(0, Map.of("done", 500L))), 0, 1);
        assertThat(
                        sampler.sample(
                                        pipeline(
                                                Map.of(
                                                        0,
                                                        Map.of("done", 507L),
                                                        1,
                                                        Map.of("done", 9_000L))),
                                        1,
                                        1)
                                .toString())
                .contains("\"done\":7}");
    }

    private static NodeFigures pipeline(Map<Integer, Map<String, Long>> partitions) {
        return new NodeFigures(
                new Row("", Map.of(), Map.of()),
                List.of(),
                List.of(),
                List.of(),
                List.of(new Row("p", Map.of(), Map.of(), partitions)));
    }

    @Test
    void theFirstReadWaitsForTheConnectedNodes() {
        List<NodeId> asked = new ArrayList<>();
        CourierPort peers =
                new CourierPort() {
                    @Override
                    public void send(NodeId to, NodeMessage message) {
                        asked.add(to);
                    }

                    @Override
                    public boolean isUp(NodeId peer) {
                        return peer.value() == 2;
                    }
                };
        FirstRecords first = new FirstRecords(peers, () -> CompletableFuture.completedFuture(true));
        CompletableFuture<?> all = first.written(List.of(new NodeId(2), new NodeId(3)));
        assertThat(all.isDone()).isFalse();
        assertThat(asked).containsExactly(new NodeId(2));

        first.received(new NodeId(2), SystemFlush.newBuilder().setDone(true).build());
        assertThat(all.isDone()).isTrue();
    }
}
