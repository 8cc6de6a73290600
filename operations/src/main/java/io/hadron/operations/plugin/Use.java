package io.hadron.operations.plugin;

import java.util.List;
import java.util.Locale;

/** The places where a document names code. */
public enum Use {
    SOURCE("changes", "directory", "http", "outbox", "stream", "tcp", "udp"),
    SINK("webhook"),
    JOB("wordcount"),
    STAGE;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> builtIn;

    Use(String... builtIn) {
        this.builtIn = List.of(builtIn);
    }

    /** True if every worker has a type of this name. No plugin may take such a name. */
    public boolean isBuiltIn(String name) {
        return builtIn.contains(name);
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The stored form of a type, such as {@code source:s3}. */
    public String type(String name) {
        return word() + ":" + name;
    }
}
