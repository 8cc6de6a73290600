package io.hadron.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The traffic and the size of each stream on this node. Above a limit, shows only the largest
 * streams. Any thread.
 */
public final class PerStreamCollector implements MultiCollector {
    private static final int MAX_STREAMS = 1_000;

    /**
     * A stream of which this node has replicas.
     *
     * @param bytes size of the partitions that this node leads
     */
    public record HeldStream(long id, String namespace, String name, long bytes) {}

    private static final class StreamTotals {
        final LongAdder recordsIn = new LongAdder();
        final LongAdder bytesIn = new LongAdder();
        final LongAdder recordsOut = new LongAdder();
        final LongAdder bytesOut = new LongAdder();
        final LongAdder deadLetters = new LongAdder();
    }

    private final Map<Long, StreamTotals> totals = new ConcurrentHashMap<>();
    private volatile @Nullable Supplier<List<HeldStream>> source;

    /** Sets the source of the streams. Their names must differ. */
    public void source(Supplier<List<HeldStream>> streams) {
        source = streams;
    }

    public void appended(long stream, long records, long bytes) {
        StreamTotals own = of(stream);
        own.recordsIn.add(records);
        own.bytesIn.add(bytes);
    }

    public void delivered(long stream, long records, long bytes) {
        StreamTotals own = of(stream);
        own.recordsOut.add(records);
        own.bytesOut.add(bytes);
    }

    public void deadLettered(long stream) {
        of(stream).deadLetters.increment();
    }

    private StreamTotals of(long stream) {
        return totals.computeIfAbsent(stream, _ -> new StreamTotals());
    }

    List<NodeFigures.Row> rows(List<GroupLag> groups) {
        Map<String, Long> lags = new HashMap<>();
        groups.forEach(group ->
                lags.merge(group.namespace() + "/" + group.stream(), group.messages(), Long::sum));
        return held().stream()
                .map(stream ->
                        row(
                                stream,
                                lags.getOrDefault(stream.namespace() + "/" + stream.name(), 0L)))
                .toList();
    }

    private NodeFigures.Row row(HeldStream stream, long lag) {
        StreamTotals own = of(stream.id());
        return new NodeFigures.Row(
                "Stream/" + stream.namespace() + "/" + stream.name(),
                Map.of(
                        "recordsIn",
                        own.recordsIn.sum(),
                        "bytesIn",
                        own.bytesIn.sum(),
                        "recordsOut",
                        own.recordsOut.sum(),
                        "bytesOut",
                        own.bytesOut.sum(),
                        "deadLetters",
                        own.deadLetters.sum()),
                stream.bytes() == 0 ? Map.of() : Map.of("sizeBytes", stream.bytes(), "lag", lag));
    }

    /** Returns the streams of this node, and forgets the totals of all others. */
    private List<HeldStream> held() {
        Supplier<List<HeldStream>> streams = source;
        if (streams == null) {
            return List.of(); // the node is starting, and may have counted traffic already
        }
        Set<Long> gone = new HashSet<>(totals.keySet());
        List<HeldStream> all = streams.get();
        all.forEach(stream -> gone.remove(stream.id()));
        gone.forEach(totals::remove);
        return all;
    }

    @Override
    public MetricSnapshots collect() {
        List<HeldStream> all = held();
        List<HeldStream> shown =
                all.stream()
                        .sorted(Comparator.comparingLong(HeldStream::bytes).reversed())
                        .limit(MAX_STREAMS)
                        .toList();

        var records =
                CounterSnapshot.builder()
                        .name("hadron_stream_records")
                        .help("Records of a stream, in and out");
        var bytes =
                CounterSnapshot.builder()
                        .name("hadron_stream_bytes")
                        .help("Bytes of a stream's batches, in and out");
        var letters =
                CounterSnapshot.builder()
                        .name("hadron_stream_dead_letters")
                        .help("Messages of a stream that became dead letters");
        var size =
                GaugeSnapshot.builder()
                        .name("hadron_stream_size_bytes")
                        .help("Size of a stream's partitions that this node leads");
        for (HeldStream stream : shown) {
            StreamTotals own = of(stream.id());
            Labels labels = Labels.of("namespace", stream.namespace(), "stream", stream.name());
            Labels in = labels.add("direction", "in");
            Labels out = labels.add("direction", "out");
            records.dataPoint(point(own.recordsIn, in)).dataPoint(point(own.recordsOut, out));
            bytes.dataPoint(point(own.bytesIn, in)).dataPoint(point(own.bytesOut, out));
            letters.dataPoint(point(own.deadLetters, labels));
            size.dataPoint(new GaugeDataPointSnapshot(stream.bytes(), labels, null));
        }
        var omitted =
                GaugeSnapshot.builder()
                        .name("hadron_stream_omitted")
                        .help("The smallest streams, left out of the metrics")
                        .dataPoint(
                                new GaugeDataPointSnapshot(
                                        all.size() - shown.size(), Labels.EMPTY, null));
        return MetricSnapshots.of(
                records.build(), bytes.build(), letters.build(), size.build(), omitted.build());
    }

    private static CounterDataPointSnapshot point(LongAdder count, Labels labels) {
        return CounterDataPointSnapshot.builder().value(count.doubleValue()).labels(labels).build();
    }
}
