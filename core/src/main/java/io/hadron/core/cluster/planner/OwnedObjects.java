package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.GroupSpec.DeliveryPolicy;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.Ordering;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.model.Timestamps;
import io.hadron.core.model.WorkSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The specs of {@link Owned} streams and groups. The machine creates them, so a change here needs a
 * new feature level.
 */
public final class OwnedObjects {
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration RATE_LEASE = Duration.ofSeconds(2);
    private static final Backoff TAKEOVER =
            new Backoff(Duration.ofMillis(10), Duration.ofMillis(200));
    private static final int SINK_IN_FLIGHT = 100_000;
    private static final Retention REPORTS =
            new Retention(Duration.ofMinutes(10), DataSize.ofMib(256));

    /** No limit of time, since the last record keeps the fencing numbers from going back. */
    private static final Retention LOCKS = new Retention(null, DataSize.ofMib(32));

    private OwnedObjects() {}

    /** Returns the streams of an owner, then its groups. */
    public static SortedMap<ObjectRef, Target> of(WorkInfo owner, int replicas) {
        SortedMap<ObjectRef, Target> owned = new TreeMap<>();
        for (Owned part : Owned.values()) {
            if (!part.belongsTo(owner.spec())) {
                continue;
            }
            if (part.isStream()) {
                owned.put(
                        ObjectRef.stream(owner.owned(part)),
                        new Target(Labels.NONE, stream(part, owner.spec(), replicas)));
            }
            if (part.isGroup()) {
                owned.put(
                        ObjectRef.group(owner.owned(part)),
                        new Target(Labels.NONE, group(part, owner)));
            }
        }
        return owned;
    }

    public static Set<ObjectRef> refs(WorkInfo owner) {
        return of(owner, 1).keySet();
    }

    static long partitions(WorkSpec spec) {
        return Arrays.stream(Owned.values())
                .filter(part -> part.isStream() && part.belongsTo(spec))
                .count();
    }

    /** The full name of one of the {@link Owned#SHARED} streams. */
    public static QualifiedName shared(NamespaceName namespace, String name) {
        return new QualifiedName(namespace, new ObjectName(name));
    }

    /** Returns the change that creates one of the {@link Owned#SHARED} streams. */
    public static ChangeSet sharedCreation(MetadataView view, QualifiedName name) {
        boolean locks = name.name().value().equals(Owned.LOCKS);
        StreamSpec spec =
                new StreamSpec(
                                StreamType.STANDARD,
                                1,
                                SystemStreams.possible(view),
                                locks ? LOCKS : REPORTS,
                                StreamSpec.DEFAULT_MAX_RECORD_SIZE)
                        .withTimestamps(locks ? Timestamps.BROKER : Timestamps.PRODUCER);
        return ChangeSet.apply(
                "",
                List.of(new DesiredObject(name, Labels.NONE, spec, Origin.NONE)),
                ChangeSet.Options.NONE);
    }

    private static StreamSpec stream(Owned part, WorkSpec spec, int replicas) {
        Dedupe ids =
                switch (part) {
                    // A full table forgets ids, and their files would be read again. The workers
                    // stop at maxFiles.
                    case SEEN -> new Dedupe(Dedupe.IdKind.TEXT, horizon(spec), Dedupe.MAX_IDS);
                    case RATE -> new Dedupe(Dedupe.IdKind.TEXT, FOREVER, Dedupe.DEFAULT.maxIds());
                    case TASKS, PROGRESS, PARKED, RESULTS, TABLE, INPUT, CHUNKS, VERSIONS -> null;
                };
        // Parked records of a sink return through its tasks.
        boolean large = part == Owned.PARKED || (part == Owned.TASKS && spec.sink() != null);
        return new StreamSpec(
                ids == null ? StreamType.STANDARD : StreamType.OUT_TABLE,
                1,
                replicas,
                Retention.UNLIMITED,
                large ? StreamSpec.LARGEST_RECORD_SIZE : StreamSpec.DEFAULT_MAX_RECORD_SIZE,
                ids,
                null,
                null,
                Timestamps.PRODUCER,
                false,
                false);
    }

    /** The time for which a source remembers its files. */
    static Duration horizon(WorkSpec spec) {
        Duration maxAge =
                spec.kind() == Kind.CONNECTOR && spec.source() != null ? spec.maxAge() : null;
        return maxAge == null ? FOREVER : maxAge.plusDays(1);
    }

    private static GroupSpec group(Owned part, WorkInfo owner) {
        WorkSpec spec = owner.spec();
        boolean rate = part == Owned.RATE;
        boolean parked = part == Owned.PARKED;
        boolean keyed = !rate && !parked && spec.keyOrdered();
        int inFlight = rate ? 1 : parked || spec.sink() != null ? SINK_IN_FLIGHT : spec.parallel();
        // A sink holds its window through an outage. The connection's heartbeat is its lease.
        Duration lease = spec.sink() == null && !parked ? LEASE : null;
        return new GroupSpec(
                        part == Owned.INPUT
                                ? new ObjectName(Objects.requireNonNull(spec.input()))
                                : owner.owned(part).name(),
                        keyed ? Ordering.KEY : Ordering.NONE,
                        new DeliveryPolicy(
                                inFlight,
                                DeliveryPolicy.MAX_DELIVERIES,
                                TAKEOVER,
                                rate ? RATE_LEASE : lease,
                                keyed
                                        ? DeliveryPolicy.KEYED_OUTSTANDING
                                        : DeliveryPolicy.DEFAULT.maxOutstanding()),
                        !rate && !parked && Owned.PARKED.belongsTo(spec)
                                ? owner.owned(Owned.PARKED).name()
                                : null,
                        new StartPosition.First(),
                        keyed ? OpenTransactions.WAIT : OpenTransactions.SKIP)
                .withTypes(part == Owned.INPUT ? spec.inputTypes() : List.of());
    }
}
