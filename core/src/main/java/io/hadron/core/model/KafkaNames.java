package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The names that Kafka's clients use for objects in namespaces. {@code orders} is {@code
 * default/orders}, and {@code shop..orders} is {@code shop/orders}.
 *
 * <p>A stream has exactly one topic name. Clients compare names and translate ids to names, so an
 * alias would split their offsets.
 */
public final class KafkaNames {
    private static final String SEPARATOR = "..";
    private static final String SYSTEM_PREFIX = NamespaceName.SYSTEM + SEPARATOR;

    private KafkaNames() {}

    /** A topic name, group id or transactional id in its two parts. The name is any text. */
    public record Scoped(NamespaceName namespace, String name) {}

    /** Splits any text. Without a valid namespace before its first two dots, it is in default. */
    public static Scoped split(String id) {
        int at = id.indexOf(SEPARATOR);
        if (at > 0 && at + SEPARATOR.length() < id.length()) {
            String prefix = id.substring(0, at);
            if (Names.namespaceProblem(prefix) == null) {
                return new Scoped(new NamespaceName(prefix), id.substring(at + SEPARATOR.length()));
            }
        }
        return new Scoped(NamespaceName.DEFAULT, id);
    }

    /** Returns the shortest text that {@link #split} turns into these parts. */
    public static String join(NamespaceName namespace, String name) {
        boolean plain =
                namespace.equals(NamespaceName.DEFAULT)
                        && split(name).name().equals(name)
                        && !isSystem(name);
        return plain ? name : namespace + SEPARATOR + name;
    }

    /** Returns the topic name of a stream, or the share group id of a consumer group. */
    public static String topic(QualifiedName name) {
        return join(name.namespace(), name.name().value());
    }

    /** Returns the stream of a topic, or null if the name has a {@linkplain #problem problem}. */
    public static @Nullable QualifiedName stream(String topic) {
        Scoped parts = split(topic);
        return problem(topic, parts) == null
                ? new QualifiedName(parts.namespace(), new ObjectName(parts.name()))
                : null;
    }

    /** Returns the error in a topic name, or null if the name is valid. */
    public static @Nullable String problem(String topic) {
        return problem(topic, split(topic));
    }

    /** Returns false for the streams of the broker and of connectors. */
    public static boolean isTopic(QualifiedName stream) {
        return !stream.namespace().equals(NamespaceName.SYSTEM) && !stream.name().isOwned();
    }

    /** Returns true for a name that points into the broker's own namespace. */
    public static boolean isSystem(String topic) {
        return topic.startsWith(SYSTEM_PREFIX);
    }

    private static @Nullable String problem(String topic, Scoped parts) {
        if (isSystem(topic)) {
            return "the namespace " + NamespaceName.SYSTEM + " belongs to the broker";
        }
        String problem = Names.streamProblem(parts.name());
        if (problem != null) {
            return problem;
        }
        return join(parts.namespace(), parts.name()).equals(topic)
                ? null
                : "write it without the prefix " + NamespaceName.DEFAULT + SEPARATOR;
    }
}
