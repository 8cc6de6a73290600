package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The name {@code kafka:ID} of a group of Kafka's clients. No native name has a colon.
 *
 * @param id any text, which also gives the namespace
 */
public record KafkaGroupName(String id) {
    private static final String PREFIX = "kafka:";

    /** Returns null for a name of another form. */
    public static @Nullable KafkaGroupName parse(String name) {
        return name.startsWith(PREFIX) ? new KafkaGroupName(name.substring(PREFIX.length())) : null;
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
