package io.hadron.core.model;

/**
 * The configs that Kafka's clients have set for a group id. The group need not exist: clients
 * choose the start of a share group before its first member names a topic.
 */
public record KafkaGroupConfig(String group, Labels configs) {
    /** The most group ids with configs in a cluster. */
    public static final int MAX_GROUPS = 10_000;

    /** The longest id, in characters. */
    public static final int MAX_ID = 255;

    public KafkaGroupConfig {
        Range.check("length of a group id", group.length(), 1, MAX_ID);
    }
}
