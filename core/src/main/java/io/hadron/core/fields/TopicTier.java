package io.hadron.core.fields;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.Retention;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Translates between the configs of Kafka's tiered storage and {@code retention.local}. */
public final class TopicTier {
    public static final String ENABLE = "remote.storage.enable";
    public static final String TIME = "local.retention.ms";
    public static final String SIZE = "local.retention.bytes";
    public static final List<String> CONFIGS = List.of(ENABLE, TIME, SIZE);

    /** The default of both local limits. */
    private static final long AS_TOTAL = -2;

    private static final Duration WITHOUT_LIMITS = Duration.ofDays(1);

    private TopicTier() {}

    public static boolean isOn(Map<String, String> configs) {
        return "true".equals(configs.get(ENABLE));
    }

    /** Returns null if tiering is off. The local limits then have no effect, as in Kafka. */
    static @Nullable LocalRetention local(Retention total, Map<String, String> configs) {
        if (!isOn(configs)) {
            return null;
        }
        long timeMs = TopicMapping.number(configs, TIME, AS_TOTAL);
        long bytes = TopicMapping.number(configs, SIZE, AS_TOTAL);
        Retention asked = TopicMapping.limits(timeMs, bytes);
        Duration time = timeMs == AS_TOTAL ? total.time() : asked.time();
        DataSize size = bytes == AS_TOTAL ? total.size() : asked.size();
        if (time == null && size == null) {
            time =
                    timeMs == AS_TOTAL
                            ? WITHOUT_LIMITS
                            : Objects.requireNonNullElse(total.time(), Retention.MAX_TIME);
        }
        return new LocalRetention(time, size);
    }

    /**
     * Returns the values in force, unless the configs yield them. The limits of a document all
     * count as set, so that they do not follow a later change of the total ones.
     */
    static Map<String, String> overridden(Retention kept, Map<String, String> configs) {
        LocalRetention local = kept.local();
        if (Objects.equals(local, local(kept, configs))) {
            return Map.of();
        }
        Map<String, String> values = new TreeMap<>();
        values.put(ENABLE, Boolean.toString(local != null));
        if (local != null) {
            values.put(TIME, Long.toString(local.time() == null ? -1 : local.time().toMillis()));
            values.put(SIZE, Long.toString(local.size() == null ? -1 : local.size().bytes()));
        }
        return values;
    }
}
