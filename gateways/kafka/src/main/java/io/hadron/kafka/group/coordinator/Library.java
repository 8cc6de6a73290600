package io.hadron.kafka.group.coordinator;

import com.yammer.metrics.core.MetricsRegistry;
import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.model.NodeId;
import io.hadron.server.config.KafkaConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.server.share.persister.NoOpStatePersister;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.apache.kafka.server.util.timer.SystemTimer;
import org.apache.kafka.server.util.timer.SystemTimerReaper;

/** Kafka's coordinator with its settings and adapters. Creating it starts its threads. */
final class Library implements AutoCloseable {
    private static final int MAX_MEMBERS = 10_000;

    final TopicImage topics = new TopicImage();
    final LogLoader loader = new LogLoader(topics);
    final ConsumerConfigs configs = new ConsumerConfigs();
    final GroupCoordinator service;
    private final Metrics metrics = new Metrics();

    Library(NodeId self, KafkaConfig settings, long nowMs) {
        GroupCoordinatorConfig config = config(settings);
        ShareGroupConfig share = ShareGroupConfig.fromProps(Map.of());
        service =
                new GroupCoordinatorService.Builder(self.value(), config)
                        .withWriter(new LogWriter(topics, loader))
                        .withLoader(loader)
                        .withTime(new SteadyTime(nowMs))
                        .withTimer(
                                new SystemTimerReaper(
                                        "kafka-groups-timer", new SystemTimer("kafka-groups")))
                        .withCoordinatorRuntimeMetrics(new GroupCoordinatorRuntimeMetrics(metrics))
                        .withGroupCoordinatorMetrics(
                                new GroupCoordinatorMetrics(new MetricsRegistry(), metrics))
                        .withGroupConfigManager(new GroupConfigManager(config, share))
                        .withAuthorizerPlugin(
                                Optional.of(
                                        Plugin.wrapInstance(
                                                new RegexRights(), metrics, "authorizer")))
                        .withPersister(new NoOpStatePersister())
                        .withPartitionMetadataClient(new NoShareGroups())
                        .build();
        service.startup(() -> KafkaGroupStream.PARTITIONS);
    }

    private static GroupCoordinatorConfig config(KafkaConfig settings) {
        long retentionMs = settings.offsetsRetention().toMillis();
        Map<String, Object> values = new HashMap<>();
        values.put("group.coordinator.threads", 1);
        values.put("group.coordinator.background.threads", 1);
        // Each request gets its own batch, so a refused batch fails no other request.
        values.put("group.coordinator.append.linger.ms", 0);
        values.put(
                "group.initial.rebalance.delay.ms",
                (int) settings.initialRebalanceDelay().toMillis());
        values.put("group.max.size", MAX_MEMBERS);
        values.put("group.consumer.max.size", MAX_MEMBERS);
        values.put("group.min.session.timeout.ms", 1_000);
        int maxSessionMs = (int) settings.maxSessionTimeout().toMillis();
        values.put("group.max.session.timeout.ms", maxSessionMs);
        values.put("group.consumer.max.session.timeout.ms", maxSessionMs);
        // A partition needs up to three heartbeats to reach its next member.
        values.put("group.consumer.min.heartbeat.interval.ms", 1_000);
        values.put("group.consumer.heartbeat.interval.ms", 1_000);
        values.put("offsets.retention.minutes", (int) Math.ceilDiv(retentionMs, 60_000));
        values.put("offsets.retention.check.interval.ms", Math.min(retentionMs / 10, 600_000));
        return GroupCoordinatorConfig.fromProps(values);
    }

    @Override
    public void close() {
        service.shutdown();
        metrics.close();
    }

    /** The library asks for offsets only for share groups, which it never sees. */
    private static final class NoShareGroups implements PartitionMetadataClient {
        @Override
        public Map<TopicPartition, CompletableFuture<PartitionMetadataClient.OffsetResponse>>
                listLatestOffsets(Set<TopicPartition> partitions) {
            throw new UnsupportedOperationException("share groups are native groups");
        }

        @Override
        public void close() {}
    }
}
