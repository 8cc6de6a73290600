package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The quotas of a namespace.
 *
 * @param maxPartitions for all its streams together; null = none
 * @param maxDisk for one copy of their records; null = none
 */
public record NamespaceSpec(@Nullable Integer maxPartitions, @Nullable DataSize maxDisk)
        implements Spec {
    public static final NamespaceSpec UNLIMITED = new NamespaceSpec(null, null);

    @Override
    public Kind kind() {
        return Kind.NAMESPACE;
    }

    @Override
    public String fingerprint() {
        return (maxPartitions == null ? "" : ", maxPartitions=" + maxPartitions)
                + (maxDisk == null ? "" : ", maxDisk=" + maxDisk);
    }
}
