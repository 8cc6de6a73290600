package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Spec;
import io.hadron.core.model.SpecReference;
import io.hadron.core.model.StreamSpec;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The objects after a change set, and the checks of references that all kinds share.
 *
 * @param assumed objects of unreadable documents, which count as existing
 * @param problems receives the results of the checks
 */
record PlannedState(
        MetadataView before,
        SortedMap<ObjectRef, PlannedChange> planned,
        Set<ObjectRef> assumed,
        List<Problem> problems) {
    Collection<PlannedChange> changes() {
        return planned.values();
    }

    @Nullable PlannedChange change(ObjectRef ref) {
        return planned.get(ref);
    }

    boolean touches(ObjectRef ref) {
        return planned.containsKey(ref);
    }

    boolean exists(ObjectRef ref) {
        return spec(ref) != null || (!touches(ref) && assumed.contains(ref));
    }

    @Nullable Spec spec(ObjectRef ref) {
        PlannedChange change = planned.get(ref);
        if (change != null) {
            return change.spec();
        }
        SchemaObject now = before.object(ref);
        return now == null ? null : now.spec();
    }

    /** Returns all specs of a type, given its present objects. */
    <S extends Spec> SortedMap<ObjectRef, S> specs(
            Class<S> type, Collection<? extends SchemaObject> present) {
        SortedMap<ObjectRef, S> specs = new TreeMap<>();
        present.forEach(object -> specs.put(object.ref(), type.cast(object.spec())));
        for (PlannedChange change : changes()) {
            Spec next = change.spec();
            if (next == null) {
                specs.remove(change.ref());
            } else if (type.isInstance(next)) {
                specs.put(change.ref(), type.cast(next));
            }
        }
        return specs;
    }

    /** Returns by how much the number of objects of a kind grows. */
    int added(Kind kind) {
        return changes().stream().mapToInt(change -> Relations.added(change, kind)).sum();
    }

    /** Returns the place of a field below {@code spec}, if the change set has the document. */
    Place place(ObjectRef ref, String field) {
        PlannedChange change = planned.get(ref);
        return change == null ? Place.NONE : change.origin().of("spec." + field);
    }

    /** Refuses a reference to a missing object. Returns true if the object exists. */
    boolean checkExists(ObjectRef user, SpecReference reference) {
        ObjectRef target = reference.target();
        if (exists(target)) {
            return true;
        }
        String noun =
                user.kind().isWork()
                        ? "it"
                        : "the " + target.kind().text().toLowerCase(Locale.ROOT);
        Problem problem =
                new Problem(
                        target.kind() == Kind.STREAM
                                ? ProblemCode.UNKNOWN_STREAM
                                : ProblemCode.INVALID_VALUE,
                        place(user, reference.field()),
                        user + ": " + subject(user.kind(), reference) + " does not exist",
                        "create " + noun + " in the same change set, or correct the name");
        problems.add(user.kind().isWork() ? problem.aboutMissingObject() : problem);
        return false;
    }

    private static String subject(Kind user, SpecReference reference) {
        ObjectRef target = reference.target();
        if (user.isWork() || user == Kind.GROUP) {
            return reference.field()
                    + " names "
                    + (user.isWork() ? target : target.qualified())
                    + ", which";
        }
        return target.kind() == Kind.STREAM
                ? "the stream " + target.qualified()
                : target.toString();
    }

    /** Refuses to write records without unique ids to an OutTable stream. */
    void checkWritable(ObjectRef user, SpecReference reference, String why) {
        ObjectRef target = reference.target();
        Spec spec =
                !exists(target) && before.object(target) instanceof StreamInfo deleted
                        ? deleted.spec()
                        : spec(target);
        if (reference.isWritten() && spec instanceof StreamSpec stream && stream.dedupe() != null) {
            refuse(
                    user,
                    reference.field(),
                    target.qualified() + " is an OutTable stream, which " + why,
                    "name a stream of type Standard");
        }
    }

    /** Refuses to delete or replace an object that is in use. */
    void refuseRemoval(ObjectRef used, Place place, String why, String advice) {
        String verb = exists(used) ? "replaced" : "deleted";
        problems.add(
                new Problem(
                        ProblemCode.IN_USE,
                        place,
                        used + " cannot be " + verb + ": " + why,
                        advice));
    }

    void refuse(ObjectRef ref, String field, String message, String advice) {
        problems.add(
                new Problem(
                        ProblemCode.INVALID_VALUE,
                        place(ref, field),
                        ref + ": " + message,
                        advice));
    }

    void checkLimit(Place place, long count, String what, long limit, String advice) {
        if (count > limit) {
            problems.add(
                    new Problem(
                            ProblemCode.LIMIT_EXCEEDED,
                            place,
                            "there would be " + count + " " + what + ", " + limit + " are allowed",
                            advice));
        }
    }
}
