package io.hadron.control.quota;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.Failure;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the namespaces to their disk quotas. The use of a namespace is its last measured size, plus
 * the bytes that this node has appended since. Any thread.
 */
public final class DiskQuotas {
    /**
     * Accepted work may add a quarter of the quota to a full namespace, and at least these bytes.
     */
    static final long LEAST_MARGIN_BYTES = 64L << 20;

    private static final long NOT_FULL = Long.MAX_VALUE;

    /**
     * @param fullAtBytes the smallest measured use since the namespace became full. The margin
     *     begins there, so a quota far below the use does not stop accepted work
     */
    private record Use(long bytes, long measuredBytes, long fullAtBytes) {
        /** Until a measurement finds the namespace full, this node's own appends use the margin. */
        long marginFrom(DataSize quota) {
            return fullAtBytes == NOT_FULL ? Math.max(measuredBytes, quota.bytes()) : fullAtBytes;
        }
    }

    private static final Use UNUSED = new Use(0, 0, NOT_FULL);

    private final Map<ObjectId, Use> uses = new ConcurrentHashMap<>();

    /** Returns 0 for a namespace without a quota, which is not measured. */
    public long usedBytes(ObjectId namespace) {
        return uses.getOrDefault(namespace, UNUSED).bytes();
    }

    void measured(ObjectId namespace, long bytes, DataSize quota) {
        uses.compute(
                namespace,
                (_, before) ->
                        new Use(
                                bytes,
                                bytes,
                                bytes < quota.bytes()
                                        ? NOT_FULL
                                        : Math.min(
                                                bytes,
                                                before == null ? NOT_FULL : before.fullAtBytes())));
    }

    /** Begins the margin of a full namespace at its quota, so that a restart brings no new one. */
    void measuredAtStart(ObjectId namespace, long bytes, DataSize quota) {
        uses.put(
                namespace, new Use(bytes, bytes, bytes < quota.bytes() ? NOT_FULL : quota.bytes()));
    }

    void keepOnly(Set<ObjectId> namespaces) {
        uses.keySet().retainAll(namespaces);
    }

    /**
     * Workers must be able to report and lock in a full namespace. Retention bounds their streams.
     */
    static boolean counts(QualifiedName stream) {
        return !Owned.SHARED.contains(stream.name().value());
    }

    public void appended(MetadataView view, QualifiedName stream, int bytes) {
        NamespaceInfo namespace = view.namespace(stream.namespace());
        if (namespace != null && namespace.maxDisk() != null && counts(stream)) {
            uses.merge(
                    namespace.id(),
                    new Use(bytes, 0, NOT_FULL),
                    (before, more) ->
                            new Use(
                                    before.bytes() + more.bytes(),
                                    before.measuredBytes(),
                                    before.fullAtBytes()));
        }
    }

    /**
     * Returns why a stream takes no new batch, or null.
     *
     * @param finishes whether the batch finishes accepted work or frees room; asked only in a full
     *     namespace
     */
    public @Nullable Failure refusal(
            MetadataView view, QualifiedName stream, BooleanSupplier finishes) {
        NamespaceInfo namespace = view.namespace(stream.namespace());
        if (namespace == null || namespace.maxDisk() == null || !counts(stream)) {
            return null;
        }
        DataSize quota = namespace.maxDisk();
        Use use = uses.getOrDefault(namespace.id(), UNUSED);
        if (use.bytes() < quota.bytes()) {
            return null;
        }
        boolean inMargin =
                use.bytes() - use.marginFrom(quota)
                        < Math.max(LEAST_MARGIN_BYTES, quota.bytes() / 4);
        if (inMargin && (tracksWork(stream) || finishes.getAsBoolean())) {
            return null;
        }
        return Failures.builder(
                        ErrorCode.STORAGE_FULL,
                        FailureCause.DISK_QUOTA,
                        stream
                                + ": the namespace "
                                + namespace.name()
                                + " has reached its disk quota of "
                                + quota)
                // The gateways of older nodes look for the name of this field.
                .setAdvice(
                        "Shorten the retention of streams in the namespace, delete some, or have an administrator raise spec.quota.disk of "
                                + namespace.ref()
                                + ". Publishing then resumes.")
                .build();
    }

    /** Whether the namespace of a stream uses nine tenths of its quota. */
    public boolean isNearlyFull(MetadataView view, QualifiedName stream) {
        NamespaceInfo namespace = view.namespace(stream.namespace());
        return namespace != null
                && namespace.maxDisk() != null
                && usedBytes(namespace.id()) >= namespace.maxDisk().bytes() / 10 * 9;
    }

    private static boolean tracksWork(QualifiedName stream) {
        ObjectRef owner = Owned.owner(stream.namespace().value(), stream.name().value());
        return owner != null && owner.kind() != Kind.PLUGIN;
    }
}
