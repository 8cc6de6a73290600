package io.hadron.kafka.group.coordinator;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.KafkaGroupConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.coordinator.group.GroupCoordinator;

/**
 * Passes the groups' own {@code consumer.*} configs from the metadata to the library. One thread.
 */
final class ConsumerConfigs {
    private Map<String, Properties> known = Map.of();
    private long version = -1;

    void update(MetadataView view, GroupCoordinator library) {
        if (view.version() == version) {
            return;
        }
        version = view.version();
        Map<String, Properties> next = new HashMap<>();
        for (KafkaGroupConfig group : view.kafkaGroupConfigs()) {
            group.configs()
                    .values()
                    .forEach((key, value) -> {
                        if (key.startsWith("consumer.")) {
                            next.computeIfAbsent(group.group(), _ -> new Properties())
                                    .setProperty(key, value);
                        }
                    });
        }
        known.keySet().stream()
                .filter(id -> !next.containsKey(id))
                .forEach(id -> library.updateGroupConfig(id, new Properties()));
        next.forEach((id, configs) -> {
            if (!configs.equals(known.get(id))) {
                library.updateGroupConfig(id, configs);
            }
        });
        known = next;
    }
}
