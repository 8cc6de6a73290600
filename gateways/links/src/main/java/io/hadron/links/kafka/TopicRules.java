package io.hadron.links.kafka;

import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The configs of a topic that matter to its copy.
 *
 * @param tombstoneMs {@code delete.retention.ms}
 * @param expires whether retention deletes records. Otherwise only a request moves the log's start
 * @param batchBytes {@code max.message.bytes}; 0 = unknown
 */
public record TopicRules(boolean compacted, long tombstoneMs, boolean expires, long batchBytes) {
    static final List<String> KEYS =
            List.of(
                    "cleanup.policy",
                    "delete.retention.ms",
                    "retention.ms",
                    "retention.bytes",
                    "max.message.bytes");

    private static final long DEFAULT_TOMBSTONE_MS = TimeUnit.DAYS.toMillis(1);

    static TopicRules of(Map<String, String> configs) {
        return new TopicRules(
                configs.getOrDefault("cleanup.policy", "").contains("compact"),
                number(configs, "delete.retention.ms", DEFAULT_TOMBSTONE_MS),
                number(configs, "retention.ms", 0) >= 0
                        || number(configs, "retention.bytes", 0) >= 0,
                number(configs, "max.message.bytes", 0));
    }

    /** The mirror's own spec stands in for configs that the link's user may not read. */
    public static TopicRules assumed(StreamSpec mirror) {
        Duration tombstones = mirror.retention().tombstoneTime();
        return new TopicRules(
                mirror.retention().compact(),
                tombstones == null ? DEFAULT_TOMBSTONE_MS : tombstones.toMillis(),
                true,
                0);
    }

    private static long number(Map<String, String> configs, String key, long fallback) {
        String text = configs.get(key);
        return text == null ? fallback : Long.parseLong(text.strip());
    }
}
