package io.hadron.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the lag of consumer groups for each scrape. Above a limit, shows only the groups with
 * the largest lag.
 */
final class GroupLagCollector implements MultiCollector {
    static final int MAX_GROUPS = 1000;
    private static final Logger LOG = LoggerFactory.getLogger(GroupLagCollector.class);
    private static final double MILLIS_PER_SECOND = 1000.0;

    private volatile Supplier<List<GroupLag>> source = List::of;

    void source(Supplier<List<GroupLag>> supplier) {
        source = supplier;
    }

    @Override
    public MetricSnapshots collect() {
        List<GroupLag> all = sample();
        List<GroupLag> shown =
                all.stream()
                        .sorted(Comparator.comparingLong(GroupLag::messages).reversed())
                        .limit(MAX_GROUPS)
                        .toList();
        GaugeSnapshot.Builder messages =
                GaugeSnapshot.builder()
                        .name("hadron_group_lag_messages")
                        .help("Messages that a consumer group has not finished");
        GaugeSnapshot.Builder seconds =
                GaugeSnapshot.builder()
                        .name("hadron_group_lag_seconds")
                        .help("Age of the oldest message that a consumer group has not finished");
        for (GroupLag lag : shown) {
            Labels labels =
                    Labels.of(
                            "namespace",
                            lag.namespace(),
                            "group",
                            lag.group(),
                            "stream",
                            lag.stream());
            messages.dataPoint(new GaugeDataPointSnapshot(lag.messages(), labels, null));
            if (lag.millis() >= 0) {
                seconds.dataPoint(
                        new GaugeDataPointSnapshot(lag.millis() / MILLIS_PER_SECOND, labels, null));
            }
        }
        GaugeSnapshot omitted =
                GaugeSnapshot.builder()
                        .name("hadron_group_lag_omitted")
                        .help("Groups left out of the lag metrics, those least behind")
                        .dataPoint(
                                new GaugeDataPointSnapshot(
                                        all.size() - shown.size(), Labels.EMPTY, null))
                        .build();
        return MetricSnapshots.of(messages.build(), seconds.build(), omitted);
    }

    /** A group of Kafka's clients has a lag for each of its streams, but one row. */
    static List<NodeFigures.Row> rows(List<GroupLag> lags) {
        Map<String, GroupLag> byGroup = new LinkedHashMap<>();
        lags.forEach(lag ->
                byGroup.merge(lag.namespace() + "/" + lag.group(), lag, GroupLagCollector::sum));
        return byGroup.values().stream().map(GroupLagCollector::row).toList();
    }

    private static GroupLag sum(GroupLag one, GroupLag other) {
        return new GroupLag(
                one.namespace(),
                one.group(),
                "",
                one.messages() + other.messages(),
                GroupLag.older(one.millis(), other.millis()));
    }

    private static NodeFigures.Row row(GroupLag lag) {
        Map<Integer, Map<String, Long>> partitions = new HashMap<>();
        lag.delivered()
                .forEach((index, count) -> partitions.put(index, Map.of("recordsOut", count)));
        return new NodeFigures.Row(
                "Group/" + lag.namespace() + "/" + lag.group(),
                Map.of(),
                lag.millis() < 0
                        ? Map.of("lag", lag.messages())
                        : Map.of("lag", lag.messages(), "lagMs", lag.millis()),
                partitions);
    }

    List<GroupLag> sample() {
        try {
            return source.get();
        } catch (RuntimeException e) {
            LOG.warn("could not collect the lag of consumer groups", e);
            return List.of();
        }
    }
}
