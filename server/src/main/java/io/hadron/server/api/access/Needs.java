package io.hadron.server.api.access;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SourceHold;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.TxRequest;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The rights that one request needs, with the names and ids that the request uses. */
public sealed interface Needs {
    Needs EVERY_CALLER = cluster(Right.EVERY_CALLER);

    /** For a list. Its handler must leave out the objects that fail {@link Guard#shows}. */
    Needs FILTERED_LIST = EVERY_CALLER;

    record On(Right right, Target target) implements Needs {}

    /** A right on the stream of a control group. */
    record OnPartition(Right right, long controlGroup) implements Needs {}

    /** A right on a consumer group in the namespace of a control group's stream. */
    record OnGroupAt(Right right, long controlGroup, String name) implements Needs {}

    record OnPipeline(Right right, long pipeline) implements Needs {}

    /** {@link Right#STAGES} on a stage. */
    record OnStage(long pipeline, String stage) implements Needs {}

    /** {@link Right#TOPICS_SEND} on each topic. */
    record OnTopics(List<String> topics) implements Needs {}

    /**
     * {@link Right#PUBLISH} for each batch; {@link Right#CONSUME} and {@link Right#GROUPS} for each
     * ack.
     */
    record OfStatements(TxRequest request) implements Needs {}

    /** The rights to apply a document, for its new spec and for the one that it replaces. */
    record OfDocument(DesiredObject document) implements Needs {}

    /** The needs with which the caller opened a channel. */
    record OfChannel(long channel) implements Needs {}

    /** {@link Right#WORK}, once the job is older than its {@code keep}. */
    record OfExpiry(ObjectRef job) implements Needs {}

    record All(List<Needs> parts) implements Needs {
        public All {
            parts = parts.isEmpty() ? List.of(EVERY_CALLER) : List.copyOf(parts);
        }
    }

    record Either(Needs first, Needs second) implements Needs {}

    default Needs and(Needs other) {
        return new All(List.of(this, other));
    }

    default Needs or(Needs other) {
        return new Either(this, other);
    }

    static <T> Needs each(Collection<T> items, Function<T, Needs> needs) {
        return new All(items.stream().map(needs).toList());
    }

    static Needs cluster(Right right) {
        return new On(right, Target.CLUSTER);
    }

    static Needs object(Right right, ObjectRef ref) {
        return new On(right, Target.of(ref));
    }

    /** The right to change or delete an object. */
    static Needs change(ObjectRef ref) {
        return object(isForAdmins(ref) ? Right.CLUSTER_ADMIN : Right.toChange(ref.kind()), ref);
    }

    /**
     * An owned stream goes only with its owner. Workers delete the holds of ended jobs, and the
     * jobs that have expired.
     */
    static Needs deletion(ObjectRef ref) {
        ObjectRef whole = Objects.requireNonNullElse(OwnedNeeds.owner(Target.of(ref)), ref);
        if (SourceHold.isOfJob(ref)) {
            return change(whole).or(object(Right.WORK, whole));
        }
        return whole.kind() == Kind.JOB ? change(whole).or(new OfExpiry(whole)) : change(whole);
    }

    /** Returns true if no rule of a role allows a change of the object. */
    static boolean isForAdmins(ObjectRef ref) {
        return !ref.kind().inNamespace() || ref.namespaceName().equals(NamespaceName.SYSTEM);
    }

    /**
     * For a list with filters, of which an empty one matches all. A search for one hidden object is
     * refused, since an empty list would claim that it does not exist.
     */
    static Needs search(Kind kind, String namespace, String name) {
        // Health checks ask for the default namespace, which always exists.
        boolean probe = kind == Kind.NAMESPACE && name.equals(NamespaceName.DEFAULT.value());
        return probe || name.isEmpty() || (kind.inNamespace() && namespace.isEmpty())
                ? FILTERED_LIST
                : new On(
                        Right.VIEW,
                        new Target.Named(kind, kind == Kind.NAMESPACE ? name : namespace, name));
    }

    /** A right on {@code shop/orders}, or on {@code orders} in the default namespace. */
    static Needs stream(Right right, String name) {
        int slash = name.indexOf('/');
        String namespace = slash < 0 ? NamespaceName.DEFAULT.value() : name.substring(0, slash);
        return new On(right, new Target.Named(Kind.STREAM, namespace, name.substring(slash + 1)));
    }

    /** A right on a consumer group. An empty namespace is the default one. */
    static Needs group(Right right, String namespace, String name) {
        String within = namespace.isEmpty() ? NamespaceName.DEFAULT.value() : namespace;
        return new On(right, new Target.Named(Kind.GROUP, within, name));
    }

    /** The right to pause or resume a group, other than that of an operator. */
    static Needs pausing(String namespace, String name) {
        ObjectRef owner =
                OwnedNeeds.owner(
                        new Target.Named(
                                Kind.GROUP,
                                namespace.isEmpty() ? NamespaceName.DEFAULT.value() : namespace,
                                name));
        return owner != null ? change(owner) : group(Right.MANAGE, namespace, name);
    }

    static Needs partition(Right right, long controlGroup) {
        return new OnPartition(right, controlGroup);
    }

    static Needs groupAt(Right right, long controlGroup, String name) {
        return partition(Right.VIEW, controlGroup).and(new OnGroupAt(right, controlGroup, name));
    }

    static Needs pipeline(Right right, PipelineAt at) {
        return partition(Right.VIEW, at.getGroup()).and(new OnPipeline(right, at.getPipeline()));
    }

    static Needs topic(Right right, String pattern) {
        return new On(right, new Target.Topic(pattern));
    }
}
