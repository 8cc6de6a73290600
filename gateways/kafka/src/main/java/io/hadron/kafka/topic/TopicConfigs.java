package io.hadron.kafka.topic;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.jspecify.annotations.Nullable;

/**
 * A stream as the configs of a topic. Seven configs are fields of the spec. A config that the spec
 * does not show is the label {@code kafka/KEY}. Where label and spec disagree, the spec counts.
 */
record TopicConfigs(StreamSpec spec, Labels labels) {
    private static final String PREFIX = "kafka/";
    private static final String POLICY = "cleanup.policy";
    private static final String COMPACT = "compact";
    private static final String DELETE = "delete";
    private static final String TIME = "retention.ms";
    private static final String SIZE = "retention.bytes";
    private static final String RECORD = "max.message.bytes";
    private static final String LAG = "min.compaction.lag.ms";
    private static final String MAX_LAG = "max.compaction.lag.ms";
    private static final String TOMBSTONES = "delete.retention.ms";

    static final ConfigKeys KEYS = keys();

    private static final Map<String, String> DEFAULTS = commonDefaults();

    static TopicConfigs of(StreamInfo stream) {
        return new TopicConfigs(stream.spec(), stream.meta().labels());
    }

    SortedMap<String, String> defaults() {
        SortedMap<String, String> values = new TreeMap<>(DEFAULTS);
        values.put("min.insync.replicas", Integer.toString(spec.replicas() / 2 + 1));
        return values;
    }

    /** Returns the configs that were set, or that differ from their defaults. */
    SortedMap<String, String> explicit() {
        SortedMap<String, String> values = new TreeMap<>();
        labels.values()
                .forEach((label, value) -> {
                    if (isConfig(label, value)) {
                        values.put(label.substring(PREFIX.length()), value);
                    }
                });
        inForce(values.get(POLICY))
                .forEach((name, value) -> {
                    if (values.containsKey(name) || !value.equals(DEFAULTS.get(name))) {
                        values.put(name, value);
                    }
                });
        return values;
    }

    boolean isCompactOnly() {
        return COMPACT.equals(explicit().get(POLICY));
    }

    /** Returns the configs that the spec decides. */
    private Map<String, String> inForce(@Nullable String labelledPolicy) {
        Retention kept = spec.retention();
        Duration time = kept.time();
        DataSize size = kept.size();
        boolean limited = time != null || size != null;
        String policy = !kept.compact() ? DELETE : limited ? COMPACT + "," + DELETE : COMPACT;
        if (labelledPolicy != null
                && labelledPolicy.contains(COMPACT) == kept.compact()
                && (!limited || labelledPolicy.contains(DELETE))) {
            policy = labelledPolicy;
        }
        Map<String, String> values = new TreeMap<>();
        values.put(POLICY, policy);
        values.put(RECORD, Long.toString(spec.maxRecordSize().bytes()));
        if (policy.contains(DELETE)) {
            values.put(TIME, Long.toString(time == null ? -1 : time.toMillis()));
            values.put(SIZE, Long.toString(size == null ? -1 : size.bytes()));
        }
        if (kept.compact()) {
            values.put(LAG, Long.toString(kept.compactAfter().toMillis()));
            values.put(TOMBSTONES, Long.toString(kept.tombstoneTime().toMillis()));
            Duration within = kept.compactWithin();
            values.put(MAX_LAG, Long.toString(within == null ? Long.MAX_VALUE : within.toMillis()));
        }
        return values;
    }

    /** Applies a request. Key compaction stays unless the request names its configs. */
    TopicConfigs changed(ConfigChange change, long largestRecord) {
        SortedMap<String, String> before = explicit();
        Map<String, String> next = change.applyTo(before, KEYS);
        if (change.replaces() && spec.retention().compact()) {
            before.keySet().retainAll(List.of(POLICY, LAG, MAX_LAG, TOMBSTONES));
            before.forEach(next::putIfAbsent);
        }
        return with(next, largestRecord);
    }

    /**
     * Replaces all configs. Other fields and labels stay.
     *
     * @param configs values that {@link #KEYS} has checked
     * @param largestRecord this node's limit, in bytes
     */
    TopicConfigs with(Map<String, String> configs, long largestRecord) {
        refuseUnsupported(configs);
        long mostBytes = Math.max(largestRecord, spec.maxRecordSize().bytes());
        StreamSpec next =
                spec.withRetention(retention(configs))
                        .withMaxRecordSize(
                                new DataSize(Math.clamp(number(configs, RECORD), 1, mostBytes)));
        Map<String, String> shown = new TopicConfigs(next, Labels.NONE).explicit();
        SortedMap<String, String> marks = new TreeMap<>(labels.values());
        marks.entrySet().removeIf(label -> isConfig(label.getKey(), label.getValue()));
        configs.forEach((name, value) -> {
            if (name.equals(POLICY) ? !value.equals(shown.get(name)) : !shown.containsKey(name)) {
                marks.put(PREFIX + name, value);
            }
        });
        if (marks.size() > Labels.MAX_COUNT) {
            throw new InvalidConfigurationException(
                    "configs are kept as labels, and a stream has at most " + Labels.MAX_COUNT);
        }
        return new TopicConfigs(next, new Labels(marks));
    }

    DesiredObject document(QualifiedName name) {
        return new DesiredObject(name, labels, spec, Origin.NONE);
    }

    private static Retention retention(Map<String, String> configs) {
        String policy = configs.getOrDefault(POLICY, DELETE);
        Retention limits =
                policy.contains(DELETE)
                        ? limits(number(configs, TIME), number(configs, SIZE))
                        : Retention.UNLIMITED;
        return policy.contains(COMPACT) ? compacted(limits, configs) : limits;
    }

    private static Retention compacted(Retention limits, Map<String, String> configs) {
        Duration after = time(number(configs, LAG));
        Duration within = time(number(configs, MAX_LAG));
        if (after.compareTo(within) > 0) {
            // Only the default lag gets here. Kafka's default is 0, so its users set just the
            // maximum.
            after = Retention.MIN_TIME;
        }
        Retention kept = limits.compacted(after, time(number(configs, TOMBSTONES)));
        return within.equals(Retention.MAX_TIME) ? kept : kept.withCompactWithin(within);
    }

    private static Retention limits(long timeMs, long bytes) {
        return new Retention(
                timeMs < 0 || timeMs > Retention.MAX_TIME.toMillis() ? null : time(timeMs),
                bytes < 0 || bytes == Long.MAX_VALUE
                        ? null
                        : new DataSize(Math.max(bytes, Retention.MIN_SIZE.bytes())));
    }

    private static void refuseUnsupported(Map<String, String> configs) {
        if ("LogAppendTime".equals(configs.get("message.timestamp.type"))) {
            throw new InvalidConfigurationException(
                    "message.timestamp.type must be CreateTime: records keep their producer's timestamp");
        }
        if ("true".equals(configs.get("remote.storage.enable"))) {
            throw new InvalidConfigurationException(
                    "remote.storage.enable must be false: Hadron has no tiered storage");
        }
        // A lag that was raised to its minimum must not block later changes.
        Duration most = time(number(configs, MAX_LAG));
        if (configs.containsKey(LAG) && time(number(configs, LAG)).compareTo(most) > 0) {
            throw new InvalidConfigurationException(LAG + " is above " + MAX_LAG);
        }
    }

    private static Duration time(long ms) {
        return Duration.ofMillis(
                Math.clamp(ms, Retention.MIN_TIME.toMillis(), Retention.MAX_TIME.toMillis()));
    }

    private static long number(Map<String, String> configs, String name) {
        return Long.parseLong(
                configs.getOrDefault(name, Objects.requireNonNull(DEFAULTS.get(name))));
    }

    /** A document can give a label any name and text. */
    private static boolean isConfig(String label, String value) {
        return label.startsWith(PREFIX) && KEYS.accepts(label.substring(PREFIX.length()), value);
    }

    /** Includes three configs of Kafka 3, which MirrorMaker copies from older clusters. */
    private static ConfigKeys keys() {
        ConfigDef known = LogConfig.configDefCopy();
        for (String name :
                List.of(
                        "message.format.version",
                        "message.downconversion.enable",
                        "message.timestamp.difference.max.ms")) {
            known.define(name, ConfigDef.Type.STRING, ConfigDef.Importance.LOW, "Has no effect.");
        }
        return new ConfigKeys(known.configKeys());
    }

    private static Map<String, String> commonDefaults() {
        Map<String, String> values = KEYS.defaults();
        values.put(TIME, "-1");
        values.put(RECORD, Long.toString(StreamSpec.DEFAULT_MAX_RECORD_SIZE.bytes()));
        values.put(LAG, Long.toString(Retention.DEFAULT_COMPACT_AFTER.toMillis()));
        values.put(TOMBSTONES, Long.toString(Retention.DEFAULT_TOMBSTONE_TIME.toMillis()));
        return values;
    }
}
