package io.hadron.core.model;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kinds of objects in DDL, named as in documents. */
public enum Kind {
    NAMESPACE("Namespace", true, FeatureLevel.FIRST),
    STREAM("Stream", true, FeatureLevel.FIRST),
    GROUP("Group", true, FeatureLevel.FIRST),
    PIPELINE("Pipeline", true, FeatureLevel.PIPELINES),
    USER("User", false, FeatureLevel.ACCESS),
    TOKEN("Token", false, FeatureLevel.ACCESS),
    ROLE("Role", true, FeatureLevel.ACCESS),
    ISSUER("Issuer", true, FeatureLevel.ACCESS),
    CONNECTOR("Connector", true, FeatureLevel.WORKERS),
    JOB("Job", true, FeatureLevel.WORKERS),
    ACCOUNT("Account", true, FeatureLevel.WORKERS),
    PLUGIN("Plugin", true, FeatureLevel.WORKERS),
    LINK("Link", true, FeatureLevel.MIRRORS),
    SCHEDULE("Schedule", true, FeatureLevel.WORKFLOWS);

    private final String text;
    private final boolean available;
    private final int level;

    Kind(String text, boolean available, int level) {
        this.text = text;
        this.available = available;
        this.level = level;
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

    /** Returns the feature level that brought this kind. */
    public int level() {
        return level;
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
