package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The name {@code kafka:ID} of a group of Kafka's clients. No native name has a colon.
 *
 * @param id any text, which also gives the namespace
 */
public record KafkaGroupName(String id) {
    private static final String PREFIX = "kafka:";

    /** Parses {@code kafka:ID}, also after the id's namespace and a slash. Else returns null. */
    public static @Nullable KafkaGroupName parse(String text) {
        int at = text.indexOf(PREFIX);
        if (at < 0) {
            return null;
        }
        KafkaGroupName name = new KafkaGroupName(text.substring(at + PREFIX.length()));
        return at == 0 || text.equals(name.qualified()) ? name : null;
    }

    /** Whether a name without its namespace has this form. */
    public static boolean matches(String name) {
        return name.startsWith(PREFIX);
    }

    public String namespace() {
        return KafkaNames.split(id).namespace().value();
    }

    public String qualified() {
        return namespace() + "/" + this;
    }

    /** Shortens {@code NAMESPACE/STREAM} if the stream is in the group's namespace. */
    public String relative(String stream) {
        return stream.startsWith(namespace() + "/")
                ? stream.substring(stream.indexOf('/') + 1)
                : stream;
    }

    @Override
    public String toString() {
        return PREFIX + id;
    }
}
