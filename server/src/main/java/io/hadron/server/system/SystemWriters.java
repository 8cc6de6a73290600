package io.hadron.server.system;

import io.hadron.control.courier.CourierPort;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.BufferPool;
import io.hadron.control.stream.ProduceCall;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.TargetPartition;
import io.hadron.proto.wire.peer.SystemFlush;
import io.hadron.server.api.Api;
import io.hadron.server.api.schema.SystemStreamCreator;
import io.hadron.server.audit.AuditQueue;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.metrics.NodeFigures;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The three writers of a node. They start at once in a secured node, and in an open one when the
 * streams appear. Thread-safe.
 */
public final class SystemWriters implements AutoCloseable {
    private static final long LAST_WRITE_MS = 2_000;
    private static final int FEW_CONTROL_GROUPS = 1_000;

    /** For this time after the streams appeared, a reader waits for their first records. */
    private static final long NEW_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The node, as its writers see it.
     *
     * @param leaders hands a batch to the leader of a partition, on any node
     */
    public record Host(
            NodeId self,
            Supplier<MetadataView> metadata,
            Partitions partitions,
            BiConsumer<TargetPartition, ProduceCall> leaders,
            CourierPort peers,
            BufferPool buffers) {}

    private final Host host;
    private final AuditQueue queue;
    private final SystemStreamCreator use;
    private final AuditWriter auditWriter;
    private final WriterLoop audit;
    private final WriterLoop events;
    private final MetricsWriter samples;
    private final WriterLoop sampling;
    private final List<WriterLoop> loops;
    private final FirstRecords first;
    private final boolean existed;
    private boolean started;
    private boolean closed;
    private long startedNanos;

    private SystemWriters(
            Host host, Api api, Supplier<NodeFigures> figures, LongSupplier nanoTime) {
        MetadataView view = host.metadata().get();
        RecordSource source =
                RecordSource.of(Objects.requireNonNull(view.clusterId()), host.self());
        this.host = host;
        this.queue = api.audit();
        this.use = api.systemStreams();
        this.existed = SystemStreams.exist(view);
        this.auditWriter = new AuditWriter(queue, producer(SystemStreams.AUDIT), source);
        this.audit = loop(SystemStreams.AUDIT, auditWriter);
        this.events =
                loop(
                        SystemStreams.EVENTS,
                        new EventWriter(
                                host.metadata(), host.partitions(), host.buffers(), source));
        this.samples =
                new MetricsWriter(
                        figures, producer(SystemStreams.METRICS), source, api.time(), nanoTime);
        this.sampling = loop(SystemStreams.METRICS, samples);
        this.loops = List.of(audit, events, sampling);
        this.first = new FirstRecords(host.peers(), this::flush);
    }

    /** Begins to watch the metadata. The clock spaces the samples. */
    public static SystemWriters begin(
            Host host, Api api, Supplier<NodeFigures> figures, LongSupplier nanoTime) {
        SystemWriters writers = new SystemWriters(host, api, figures, nanoTime);
        writers.use.attach(writers::changed, writers::firstRecords);
        writers.changed();
        return writers;
    }

    /**
     * Begins to watch the metadata, and registers the meters.
     *
     * @param secured true = creates the streams without waiting for their first use
     */
    public static SystemWriters begin(Host host, Api api, BrokerMetrics metrics, boolean secured) {
        SystemWriters writers = begin(host, api, metrics::figures, System::nanoTime);
        metrics.gauge(
                "hadron.audit.queued",
                "Audit records that wait for _hadron/audit",
                writers::waiting);
        metrics.counter(
                "hadron.audit.logged",
                "Audit records that went to the log instead of _hadron/audit",
                writers.queue::logged);
        metrics.gauge(
                "hadron.system.streams.failing",
                "System streams that this node cannot write",
                () -> writers.loops.stream().filter(WriterLoop::isFailing).count());
        if (secured) {
            writers.start();
        }
        return writers;
    }

    /**
     * Samples every two seconds for a while, for live charts. Returns false, and changes nothing,
     * if a sample is costly or a chart needs those of other nodes too.
     */
    public boolean sampleOften() {
        MetadataView view = host.metadata().get();
        boolean cheap =
                view.nodes().size() == 1 && view.controlGroups().size() <= FEW_CONTROL_GROUPS;
        if (cheap) {
            samples.hurry();
            sampling.wake();
        }
        return cheap;
    }

    /** Takes a message of another node. Returns at once. */
    public void received(NodeId from, SystemFlush message) {
        first.received(from, message);
    }

    private WriterLoop loop(QualifiedName stream, WriterLoop.Round round) {
        return new WriterLoop(
                stream,
                () -> {
                    use.create();
                    return round.run();
                });
    }

    private NodeProducer producer(QualifiedName name) {
        return new NodeProducer(
                use::producerId,
                host.buffers(),
                call -> {
                    ObjectId stream =
                            Objects.requireNonNull(host.metadata().get().stream(name)).id();
                    host.leaders().accept(new TargetPartition(stream, 0), call);
                });
    }

    private void changed() {
        if (SystemStreams.exist(host.metadata().get())) {
            start();
            events.wake();
        }
    }

    private synchronized void start() {
        if (!started && !closed) {
            started = true;
            startedNanos = System.nanoTime();
            queue.expectStream(audit::wake);
            loops.forEach(WriterLoop::start);
        }
    }

    private synchronized int waiting() {
        return started ? auditWriter.waiting() : 0;
    }

    private synchronized CompletableFuture<?> firstRecords() {
        start();
        if (existed || closed || System.nanoTime() - startedNanos > NEW_NANOS) {
            return CompletableFuture.completedFuture(true);
        }
        return first.written(
                host.metadata().get().nodes().stream()
                        .map(node -> node.id())
                        .filter(id -> !id.equals(host.self()))
                        .toList());
    }

    /** Completes when all due records are written; at once if the writers do not run. */
    public synchronized CompletableFuture<?> caughtUp() {
        return started && !closed ? flush() : CompletableFuture.completedFuture(true);
    }

    private CompletableFuture<?> flush() {
        queue.flushMerged();
        return CompletableFuture.allOf(
                loops.stream().map(WriterLoop::flush).toArray(CompletableFuture<?>[]::new));
    }

    /** Gives the queued audit records a moment to be written. */
    @Override
    public void close() throws InterruptedException {
        synchronized (this) {
            closed = true;
        }
        queue.flushMerged();
        if (waiting() > 0 && !audit.isFailing()) {
            var _ =
                    audit.flush()
                            .copy()
                            .completeOnTimeout(false, LAST_WRITE_MS, TimeUnit.MILLISECONDS)
                            .join();
        }
        loops.forEach(WriterLoop::stop);
        for (WriterLoop loop : loops) {
            loop.join();
        }
    }
}
