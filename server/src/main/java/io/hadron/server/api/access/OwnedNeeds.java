package io.hadron.server.api.access;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.WorkSpec;
import org.jspecify.annotations.Nullable;

/**
 * Turns a right on an {@link Owned} stream or group into rights on its owner. No pattern matches
 * such an object.
 */
final class OwnedNeeds {
    private OwnedNeeds() {}

    /** Returns null for a target without an owner. */
    static @Nullable ObjectRef owner(Target.Named named) {
        boolean owned =
                (named.kind() == Kind.STREAM || named.kind() == Kind.GROUP)
                        && Owned.isOwned(named.name())
                        && Names.namespaceProblem(named.namespace()) == null;
        return owned ? Owned.owner(named.namespace(), named.name()) : null;
    }

    /**
     * Returns null for a target without an owner. A refusal advises the first of two alternatives.
     */
    static @Nullable Needs of(MetadataView view, Right right, Target target) {
        if (!(target instanceof Target.Named named)) {
            return null;
        }
        ObjectRef owner = owner(named);
        if (owner == null) {
            return null;
        }
        if (owner.kind() == Kind.GROUP) {
            return LetterNeeds.ofOwn(view, right, owner);
        }
        Owned part = Owned.part(named.name());
        if (part == null) {
            return ofShared(right, owner);
        }
        WorkSpec spec =
                view.object(owner) instanceof WorkInfo stored
                        ? stored.spec()
                        : WorkSpec.of(owner.kind());
        Needs viewer = Needs.object(Right.VIEW, owner);
        Needs worker = Needs.object(Right.WORK, owner);
        // An author of the document gains nothing from reading or forging its tasks.
        Needs author = WorkNeeds.ofAuthor(owner, spec);
        boolean plugin = owner.kind() == Kind.PLUGIN;
        boolean connector = owner.kind() == Kind.CONNECTOR;
        return switch (right) {
            case VIEW -> viewer;
            case CONSUME ->
                    isStatus(part, spec)
                            ? viewer
                            : author.or(worker).or(viewer.and(ofAllRecords(owner)));
            case GROUPS -> part == Owned.PARKED ? author.or(worker) : worker; // retry
            case PUBLISH -> {
                if (owner.kind() == Kind.JOB && part == Owned.SEEN) {
                    yield Needs.change(owner).or(worker); // cancel
                }
                if (connector && (part == Owned.TASKS || part == Owned.PARKED)) {
                    yield author.or(worker); // retry
                }
                yield plugin ? author : worker;
            }
            case MANAGE -> {
                if (part == Owned.INPUT && spec.source() != null) {
                    yield author.or(worker); // workers move the hold of a source
                }
                if (plugin || part == Owned.INPUT) {
                    yield author;
                }
                if (named.kind() == Kind.GROUP) {
                    yield Needs.object(Right.CLUSTER_ADMIN, owner);
                }
                yield part == Owned.PARKED ? author.or(worker) : worker;
            }
            default -> Needs.object(Right.CLUSTER_ADMIN, owner);
        };
    }

    /** The right to read every stream of an object's namespace, as backups and links have it. */
    static Needs ofAllRecords(ObjectRef object) {
        return new Needs.On(Right.CONSUME, new Target.Named(Kind.STREAM, object.namespace(), "*"));
    }

    private static Needs ofShared(Right right, ObjectRef namespace) {
        return switch (right) {
            case VIEW, CONSUME ->
                    new Needs.On(
                                    Right.VIEW,
                                    new Target.Named(Kind.CONNECTOR, namespace.name(), "*"))
                            .or(Needs.object(Right.REPORTS, namespace));
            case PUBLISH -> Needs.object(Right.WORK, namespace);
            default -> Needs.change(namespace);
        };
    }

    /** Returns true for a stream that the status reads, and that holds no records of users. */
    private static boolean isStatus(Owned part, WorkSpec spec) {
        return switch (part) {
            case PROGRESS, VERSIONS -> true;
            case SEEN -> spec.kind() == Kind.JOB;
            case TASKS, PARKED ->
                    spec.kind() == Kind.CONNECTOR && spec.source() != null && spec.reads() == null;
            case RESULTS, TABLE, INPUT, RATE, CHUNKS -> false;
        };
    }
}
