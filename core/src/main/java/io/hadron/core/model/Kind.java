package io.hadron.core.model;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kinds of objects in DDL, named as in documents. */
public enum Kind {
    NAMESPACE("Namespace", true),
    STREAM("Stream", true),
    GROUP("Group", true),
    PIPELINE("Pipeline", true),
    USER("User", false),
    TOKEN("Token", false),
    ROLE("Role", true),
    ISSUER("Issuer", true),
    CONNECTOR("Connector", true),
    JOB("Job", true),
    ACCOUNT("Account", true),
    PLUGIN("Plugin", true),
    LINK("Link", true),
    SCHEDULE("Schedule", true);

    private final String text;
    private final boolean available;

    Kind(String text, boolean available) {
        this.text = text;
        this.available = available;
    }

    /** Finds a kind by the {@code kind} field of a document. The spelling must match exactly. */
    public static Optional<Kind> of(String text) {
        return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
    }

    /** Returns the kinds that documents may have. */
    public static List<Kind> availableKinds() {
        return Arrays.stream(values()).filter(Kind::available).toList();
    }

    /** Returns the name used in documents. */
    public String text() {
        return text;
    }

    /** Returns true if documents may have this kind. Users and tokens are made by commands. */
    public boolean available() {
        return available;
    }

    /** Returns true for the kinds that decide on access. They belong to the whole cluster. */
    public boolean isAccess() {
        return switch (this) {
            case USER, TOKEN, ROLE, ISSUER -> true;
            case NAMESPACE,
                    STREAM,
                    GROUP,
                    PIPELINE,
                    CONNECTOR,
                    JOB,
                    ACCOUNT,
                    PLUGIN,
                    LINK,
                    SCHEDULE ->
                    false;
        };
    }

    /** Returns true for the kinds that have nothing to do with a namespace. */
    public boolean isClusterWide() {
        return isAccess() || this == LINK;
    }

    /** Returns true for the kinds that workers read. They share {@link WorkSpec}. */
    public boolean isWork() {
        return this == CONNECTOR || this == JOB || this == ACCOUNT || this == PLUGIN;
    }

    /** Returns true if objects of this kind lie inside a namespace. */
    public boolean inNamespace() {
        return this != NAMESPACE && !isClusterWide();
    }

    @Override
    public String toString() {
        return text;
    }
}
