package io.hadron.core.fields;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.Timestamps;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the configs of a Kafka topic and the fields of a stream. A value is moved into
 * the range of its field.
 *
 * @param largestRecord the node's limit, in bytes
 * @param level the cluster's feature level
 */
public record TopicMapping(long largestRecord, int level) {
    public static final String POLICY = "cleanup.policy";
    public static final String TIME = "retention.ms";
    public static final String SIZE = "retention.bytes";
    public static final String RECORD = "max.message.bytes";
    public static final String LAG = "min.compaction.lag.ms";
    public static final String MAX_LAG = "max.compaction.lag.ms";
    public static final String TOMBSTONES = "delete.retention.ms";
    public static final String CLOCK = "message.timestamp.type";
    public static final String PAST = "message.timestamp.before.max.ms";
    public static final String FUTURE = "message.timestamp.after.max.ms";

    /** Kafka 3 has this limit for both directions. */
    public static final String DIFFERENCE = "message.timestamp.difference.max.ms";

    public static final String COMPACT = "compact";
    public static final String BROKER_TIME = "LogAppendTime";
    private static final String DELETE = "delete";
    private static final String PRODUCER_TIME = "CreateTime";
    private static final long DEFAULT_FUTURE_MS = Duration.ofDays(1).toMillis();

    /** Kafka's default, which the default size of records admits. */
    private static final long DEFAULT_BATCH_BYTES = 1_048_588;

    /** The configs that are fields, with the values that apply if they are absent. */
    public static final Map<String, String> DEFAULTS = defaults();

    /** Replaces all fields that configs decide. A malformed number counts as absent. */
    public StreamSpec apply(StreamSpec spec, Map<String, String> configs) {
        long bytes = number(configs, RECORD, StreamSpec.DEFAULT_MAX_RECORD_SIZE.bytes());
        if (bytes == DEFAULT_BATCH_BYTES && spec.maxRecordSize().bytes() != bytes) {
            bytes = StreamSpec.DEFAULT_MAX_RECORD_SIZE.bytes();
        }
        long mostBytes = Math.max(largestRecord, spec.maxRecordSize().bytes());
        Retention total = retention(configs);
        // No config decides this field, and a document may have it only beside a limit or
        // compaction.
        if (total.removesRecords()) {
            total = total.withDeletesUnfinished(spec.retention().deletesUnfinished());
        }
        return spec.withRetention(
                        level < FeatureLevel.TIERING
                                ? total
                                : total.withLocal(TopicTier.local(total, configs)))
                .withMaxRecordSize(new DataSize(Math.clamp(bytes, 1, mostBytes)))
                .withTimestamps(
                        level < FeatureLevel.FROM_KAFKA
                                ? Timestamps.PRODUCER
                                : timestamps(configs));
    }

    /** Returns the values in force that differ from those that the configs would yield. */
    public SortedMap<String, String> overridden(StreamSpec spec, Map<String, String> configs) {
        SortedMap<String, String> values = new TreeMap<>();
        Map<String, String> mended = new TreeMap<>(configs);
        String policy = policy(spec.retention(), configs.get(POLICY));
        if (!policy.equals(configs.getOrDefault(POLICY, DELETE))) {
            values.put(POLICY, policy);
        }
        mended.put(POLICY, policy);
        Map<String, String> actual = inForce(spec, policy);
        Map<String, String> yielded = inForce(apply(spec, mended), policy);
        // The maximum lag sorts before the minimum, which depends on it.
        for (Map.Entry<String, String> config : actual.entrySet()) {
            if (!config.getValue().equals(yielded.get(config.getKey()))) {
                values.put(config.getKey(), config.getValue());
                mended.putAll(values);
                yielded = inForce(apply(spec, mended), policy);
            }
        }
        values.putAll(TopicTier.overridden(spec.retention(), configs));
        return values;
    }

    /** Returns the configs that the spec decides under a policy, without the policy itself. */
    static SortedMap<String, String> inForce(StreamSpec spec, String policy) {
        Retention kept = spec.retention();
        Timestamps times = spec.timestamps();
        SortedMap<String, String> values = new TreeMap<>();
        values.put(RECORD, Long.toString(spec.maxRecordSize().bytes()));
        values.put(CLOCK, times.broker() ? BROKER_TIME : PRODUCER_TIME);
        if (times.past() != null) {
            values.put(PAST, Long.toString(times.pastMs()));
        }
        if (times.future() != null) {
            values.put(FUTURE, Long.toString(times.futureMs(DEFAULT_FUTURE_MS)));
        }
        if (policy.contains(DELETE)) {
            values.put(TIME, Long.toString(kept.time() == null ? -1 : kept.time().toMillis()));
            values.put(SIZE, Long.toString(kept.size() == null ? -1 : kept.size().bytes()));
        }
        if (kept.compact()) {
            values.put(LAG, Long.toString(kept.compactAfter().toMillis()));
            values.put(TOMBSTONES, Long.toString(kept.tombstoneTime().toMillis()));
            Duration within = kept.compactWithin();
            values.put(MAX_LAG, Long.toString(within == null ? Long.MAX_VALUE : within.toMillis()));
        }
        return values;
    }

    /** Returns the asked policy if it fits the retention, or else the plainest one that does. */
    public static String policy(Retention kept, @Nullable String asked) {
        boolean limited = kept.time() != null || kept.size() != null;
        if (asked != null
                && asked.contains(COMPACT) == kept.compact()
                && (!limited || asked.contains(DELETE))) {
            return asked;
        }
        return !kept.compact() ? DELETE : limited ? COMPACT + "," + DELETE : COMPACT;
    }

    /** A lag that was raised to its minimum is no conflict, or it would block later changes. */
    public static boolean hasConflictingLags(Map<String, String> configs) {
        long lag = number(configs, LAG, 0);
        return lag > number(configs, MAX_LAG, Long.MAX_VALUE)
                && lag != Retention.MIN_TIME.toMillis();
    }

    private static Retention retention(Map<String, String> configs) {
        String policy = configs.getOrDefault(POLICY, DELETE);
        Retention limits =
                policy.contains(DELETE)
                        ? limits(number(configs, TIME, -1), number(configs, SIZE, -1))
                        : Retention.UNLIMITED;
        return policy.contains(COMPACT) ? compacted(limits, configs) : limits;
    }

    private static Retention compacted(Retention limits, Map<String, String> configs) {
        Duration after = time(number(configs, LAG, defaultLagMs(configs)));
        Duration within = time(number(configs, MAX_LAG, Long.MAX_VALUE));
        if (after.compareTo(within) > 0) {
            // Only a default gets here. Kafka's is 0, so its users set just the maximum.
            after = Retention.MIN_TIME;
        }
        Duration tombstones =
                time(number(configs, TOMBSTONES, Retention.DEFAULT_TOMBSTONE_TIME.toMillis()));
        Retention kept = limits.compacted(after, tombstones);
        return within.equals(Retention.MAX_TIME) ? kept : kept.withCompactWithin(within);
    }

    /** Without a lag, Kafka protects a record only until its segment closes. */
    public static long defaultLagMs(Map<String, String> configs) {
        return Math.min(
                Retention.DEFAULT_COMPACT_AFTER.toMillis(),
                TopicSegments.of(configs).time().toMillis());
    }

    static Retention limits(long timeMs, long bytes) {
        return new Retention(
                timeMs < 0 || timeMs > Retention.MAX_TIME.toMillis() ? null : time(timeMs),
                bytes < 0 || bytes == Long.MAX_VALUE
                        ? null
                        : new DataSize(Math.max(bytes, Retention.MIN_SIZE.bytes())));
    }

    static Timestamps timestamps(Map<String, String> configs) {
        return new Timestamps(
                BROKER_TIME.equals(configs.get(CLOCK)),
                limit(configs, PAST),
                limit(configs, FUTURE));
    }

    private static @Nullable Duration limit(Map<String, String> configs, String name) {
        long ms = number(configs, name, -1);
        if (ms < 0 || ms == Long.MAX_VALUE) {
            ms = number(configs, DIFFERENCE, ms);
        }
        return ms < 0 ? null : Duration.ofMillis(Math.min(ms, Timestamps.NO_LIMIT.toMillis()));
    }

    static Duration time(long ms) {
        return Duration.ofMillis(
                Math.clamp(ms, Retention.MIN_TIME.toMillis(), Retention.MAX_TIME.toMillis()));
    }

    static long number(Map<String, String> configs, String name, long fallback) {
        String text = configs.get(name);
        try {
            return text == null ? fallback : Long.parseLong(text);
        } catch (NumberFormatException _) {
            return fallback;
        }
    }

    private static Map<String, String> defaults() {
        Map<String, String> values =
                inForce(StreamSpec.standard().withRetention(Retention.COMPACTED), DELETE);
        values.put(POLICY, DELETE);
        values.put(RECORD, Long.toString(DEFAULT_BATCH_BYTES));
        values.put(PAST, Long.toString(Long.MAX_VALUE));
        values.put(FUTURE, Long.toString(DEFAULT_FUTURE_MS));
        return Collections.unmodifiableMap(values);
    }
}
