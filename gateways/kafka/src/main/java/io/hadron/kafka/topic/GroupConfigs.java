package io.hadron.kafka.topic;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.Labels;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.ShareGroupNames;
import io.hadron.core.model.StartPosition;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.SchemaEditor;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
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
 * creates it. Once the group exists, its spec counts. Its labels repeat the configs, so that
 * backups and mirrors have them.
 *
 * <p>The reset strategy becomes {@code start}, the lock duration {@code ackTimeout}, the number of
 * record locks {@code maxInFlight}, and the delivery count limit {@code maxDeliveries}.
 *
 * @param stored the configs that were set
 * @param inherited the node's defaults when the group was created
 */
public record GroupConfigs(Map<String, String> stored, Map<String, String> inherited) {
    static final ConfigKeys KEYS = new ConfigKeys(GroupConfig.CONFIG_DEF.configKeys());

    static final String SHARE_PREFIX = "share.";

    private static final String SET_LABEL = "kafka/";
    private static final String INHERITED_LABEL = "kafka-default/";
    private static final String START = "share.auto.offset.reset";
    private static final String LOCK = "share.record.lock.duration.ms";
    private static final String ATTEMPTS = "share.delivery.count.limit";
    private static final String IN_FLIGHT = "share.partition.max.record.locks";
    private static final Map<String, String> DEFAULTS = defaults();

    /** Returns the configs of a share group id, as they apply to one of its native groups. */
    public static GroupConfigs of(MetadataView view, String id, GroupInfo group) {
        Map<String, String> stored = labelled(group, SET_LABEL);
        stored.putAll(view.kafkaGroupConfig(id).values());
        return new GroupConfigs(stored, labelled(group, INHERITED_LABEL));
    }

    /** As above, for an id that may have no group yet. */
    public static GroupConfigs of(
            MetadataView view, String id, @Nullable GroupInfo group, ShareDefaults defaults) {
        return group != null
                ? of(view, id, group)
                : new GroupConfigs(view.kafkaGroupConfig(id).values(), defaults.configs());
    }

    /** Anybody who may apply the group can write labels, so a bad value counts as none. */
    private static Map<String, String> labelled(GroupInfo group, String prefix) {
        Map<String, String> configs = new TreeMap<>();
        group.meta()
                .labels()
                .values()
                .forEach((label, value) -> {
                    if (label.startsWith(prefix + SHARE_PREFIX)
                            && KEYS.accepts(label.substring(prefix.length()), value)) {
                        configs.put(label.substring(prefix.length()), value);
                    }
                });
        return configs;
    }

    /**
     * Returns the labels with the configs that work. An older node would not remove a deleted
     * config's label.
     */
    public Labels keptIn(Map<String, String> labels, int featureLevel) {
        SortedMap<String, String> next = new TreeMap<>(labels);
        next.keySet().removeIf(label -> label.startsWith(SET_LABEL + SHARE_PREFIX));
        inherited.forEach((name, value) -> next.put(INHERITED_LABEL + name, value));
        stored.forEach((name, value) -> {
            if (name.startsWith(SHARE_PREFIX)
                    && KafkaGroupConfig.whyIgnored(name, value) == null
                    && featureLevel >= FeatureLevel.SHARE_TOPICS) {
                next.put(SET_LABEL + name, value);
            }
        });
        return new Labels(next);
    }

    /**
     * Stores the configs that a group has only in its labels, as after a restore or a promotion.
     * They would otherwise end with the group, and its successor would start at the latest record.
     * Blocks.
     */
    static void outlive(ApiConnection door, Catalog catalog, GroupInfo group)
            throws RequestFailure, InterruptedException {
        String id = KafkaNames.topic(NativeGroups.shareGroup(group));
        SortedMap<String, String> missing = new TreeMap<>(labelled(group, SET_LABEL));
        missing.keySet().removeAll(catalog.view().kafkaGroupConfig(id).values().keySet());
        // Without the right, the deletion is refused too, in words that show no hidden name.
        if (!missing.isEmpty() && catalog.allows(needs(Right.MANAGE, id))) {
            new SchemaEditor(door).configure(new KafkaGroupConfig(id, new Labels(missing)));
        }
    }

    /** Returns false for an operator's own document, unless it was copied with such labels. */
    static boolean keepsLabels(GroupInfo group) {
        return isShareGroup(group) || !labelled(group, SET_LABEL).isEmpty();
    }

    GroupConfigs with(Map<String, String> configs) {
        return new GroupConfigs(configs, inherited);
    }

    public static boolean isShareGroup(@Nullable GroupInfo group) {
        return group != null
                && group.meta().labels().values().containsKey(ShareGroupNames.CREATED_LABEL);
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
                if (values.containsKey(name) || !value.toString().equals(unset(name))) {
                    values.put(name, value.toString());
                }
            });
        }
        return values;
    }

    public boolean namesStart() {
        return stored.containsKey(START) || inherited.containsKey(START);
    }

    /** Returns the position at which the group begins to read a new topic. */
    public StartPosition start(long nowMs) {
        String text = text(START);
        return switch (ShareGroupAutoOffsetResetStrategy.fromString(text).type()) {
            case LATEST -> new StartPosition.Latest();
            case EARLIEST -> new StartPosition.First();
            case BY_DURATION -> {
                Duration age = Duration.parse(text.substring(text.indexOf(':') + 1));
                yield age.compareTo(Duration.ofMillis(nowMs)) > 0
                        ? new StartPosition.First()
                        : new StartPosition.AtTime(nowMs - age.toMillis());
            }
        };
    }

    public GroupSpec newSpec(ObjectName stream, StartPosition start, Backoff backoff) {
        DeliveryPolicy policy = policy(backoff, DeliveryPolicy.DEFAULT.maxOutstanding());
        return new GroupSpec(stream, Ordering.NONE, policy, null, start, OpenTransactions.SKIP);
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
                spec.commitWithin(),
                spec.choices());
    }

    /** Refuses values that no native group can have, with an {@code ApiException}. */
    DeliveryPolicy policy(DeliveryPolicy rest) {
        return policy(rest.backoff(), rest.maxOutstanding());
    }

    private DeliveryPolicy policy(Backoff backoff, int maxOutstanding) {
        try {
            Duration lock =
                    number(LOCK) == Integer.MAX_VALUE ? null : Duration.ofMillis(number(LOCK));
            return new DeliveryPolicy(
                    number(IN_FLIGHT), number(ATTEMPTS), backoff, lock, maxOutstanding);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationException(e.getMessage(), e);
        }
    }

    /** Returns true if an operator has asked to drop records after their last attempt. */
    public boolean limitsDeliveries() {
        return stored.containsKey(ATTEMPTS) || inherited.containsKey(ATTEMPTS);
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
        return stored.getOrDefault(name, unset(name));
    }

    private String unset(String name) {
        return inherited.getOrDefault(name, Objects.requireNonNull(DEFAULTS.get(name)));
    }
}
