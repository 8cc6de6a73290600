package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.StartPosition;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.coordinator.group.ShareGroupAutoOffsetResetStrategy;
import org.jspecify.annotations.Nullable;

/**
 * The configs of a group id. Four of them make the spec of a share group when its first member
 * creates it. Once the group exists, its spec counts.
 */
public record GroupConfigs(Map<String, String> stored) {
    /** Marks the native groups that Kafka's members have created. */
    public static final String SHARE_LABEL = "kafka/group";

    static final ConfigKeys KEYS = new ConfigKeys(GroupConfig.CONFIG_DEF.configKeys());

    private static final String LOCK = "share.record.lock.duration.ms";
    private static final String ATTEMPTS = "share.delivery.count.limit";
    private static final String IN_FLIGHT = "share.partition.max.record.locks";
    private static final Map<String, String> DEFAULTS = defaults();

    public static GroupConfigs of(MetadataView view, String group) {
        return new GroupConfigs(view.kafkaGroupConfig(group).values());
    }

    /** Returns the native group that a share group id names, or null. */
    public static @Nullable GroupInfo find(MetadataView view, String group) {
        QualifiedName name = KafkaNames.stream(group);
        return name == null ? null : view.group(name);
    }

    public static boolean isShareGroup(@Nullable GroupInfo group) {
        return group != null && group.meta().labels().values().containsKey(SHARE_LABEL);
    }

    public static Needs needs(Right right, String group) {
        KafkaNames.Scoped parts = KafkaNames.split(group);
        return Needs.group(right, parts.namespace().value(), parts.name());
    }

    /** Returns the time for which a member holds a record; the largest int stands for no limit. */
    public static int lockMs(GroupSpec spec) {
        Duration timeout = spec.delivery().ackTimeout();
        return timeout == null ? Integer.MAX_VALUE : (int) timeout.toMillis();
    }

    static SortedMap<String, String> defaults() {
        SortedMap<String, String> values = KEYS.defaults();
        values.put(ATTEMPTS, Integer.toString(DeliveryPolicy.DEFAULT.maxDeliveries()));
        values.put(IN_FLIGHT, Integer.toString(DeliveryPolicy.DEFAULT.maxInFlight()));
        values.put("consumer.heartbeat.interval.ms", "1000");
        values.put("share.isolation.level", "read_committed");
        return values;
    }

    /**
     * Returns the configs that were set, or in which the native group differs from the defaults.
     */
    SortedMap<String, String> explicit(@Nullable GroupInfo group) {
        SortedMap<String, String> values = new TreeMap<>(stored);
        if (group != null) {
            DeliveryPolicy policy = group.spec().delivery();
            Map<String, Integer> inForce =
                    Map.of(
                            LOCK,
                            lockMs(group.spec()),
                            ATTEMPTS,
                            policy.maxDeliveries(),
                            IN_FLIGHT,
                            policy.maxInFlight());
            inForce.forEach((name, value) -> {
                if (values.containsKey(name) || !value.toString().equals(DEFAULTS.get(name))) {
                    values.put(name, value.toString());
                }
            });
        }
        return values;
    }

    public GroupSpec newSpec(ObjectName stream, long nowMs) {
        String text = text("share.auto.offset.reset");
        StartPosition start =
                switch (ShareGroupAutoOffsetResetStrategy.fromString(text).type()) {
                    case LATEST -> new StartPosition.Latest();
                    case EARLIEST -> new StartPosition.First();
                    case BY_DURATION -> {
                        Duration age = Duration.parse(text.substring(text.indexOf(':') + 1));
                        yield age.compareTo(Duration.ofMillis(nowMs)) > 0
                                ? new StartPosition.First()
                                : new StartPosition.AtTime(nowMs - age.toMillis());
                    }
                };
        return new GroupSpec(
                stream,
                Ordering.NONE,
                policy(DeliveryPolicy.DEFAULT),
                null,
                start,
                OpenTransactions.SKIP);
    }

    GroupSpec applyTo(GroupSpec spec) {
        return new GroupSpec(
                spec.stream(),
                spec.ordering(),
                policy(spec.delivery()),
                spec.deadLetter(),
                spec.start(),
                spec.openTransactions(),
                spec.onFailure(),
                spec.mirror(),
                spec.types(),
                spec.laterWithin(),
                spec.limit(),
                spec.commitWithin());
    }

    /** Refuses values that no native group can have, with an {@code ApiException}. */
    DeliveryPolicy policy(DeliveryPolicy rest) {
        try {
            Duration lock =
                    number(LOCK) == Integer.MAX_VALUE ? null : Duration.ofMillis(number(LOCK));
            return new DeliveryPolicy(
                    number(IN_FLIGHT),
                    number(ATTEMPTS),
                    rest.backoff(),
                    lock,
                    rest.maxOutstanding());
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationException(e.getMessage(), e);
        }
    }

    /** Returns true if an operator has asked to drop records after their last attempt. */
    public boolean limitsDeliveries() {
        return stored.containsKey(ATTEMPTS);
    }

    public boolean allowsRenewal() {
        return Boolean.parseBoolean(text("share.renew.acknowledge.enable"));
    }

    public int heartbeatMs() {
        return number("share.heartbeat.interval.ms");
    }

    private int number(String name) {
        return Integer.parseInt(text(name));
    }

    private String text(String name) {
        return stored.getOrDefault(name, Objects.requireNonNull(DEFAULTS.get(name)));
    }
}
