package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares a change set with a state, and finds all problems, not only the first. The machine uses
 * the same comparison when it applies the change set.
 */
public final class Planner {
    private static final Comparator<Problem> BY_PLACE =
            Comparator.comparing((Problem problem) -> problem.place().file())
                    .thenComparingInt(problem -> problem.place().line());

    private final MetadataView state;
    private final ChangeSet changes;
    private final List<PlannedChange> planned = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    private final Collection<ObjectRef> assumed;

    private Planner(MetadataView state, ChangeSet changes, Collection<ObjectRef> assumed) {
        this.state = state;
        this.changes = changes;
        this.assumed = assumed;
    }

    /** The changes and problems of a change set. */
    public static Plan plan(MetadataView state, ChangeSet changes) {
        return plan(state, changes, List.of());
    }

    /**
     * The same for documents of which some could not be read.
     *
     * @param assumed objects of unreadable documents; they are treated as existing, so that
     *     references to them are no further problems
     */
    public static Plan plan(MetadataView state, ChangeSet changes, Collection<ObjectRef> assumed) {
        return new Planner(state, changes, assumed).plan();
    }

    private Plan plan() {
        int count = changes.objects().size() + changes.deletes().size();
        if (count > ChangeSet.MAX_OBJECTS) {
            problem(
                    ProblemCode.LIMIT_EXCEEDED,
                    count + " objects in one change set, " + ChangeSet.MAX_OBJECTS + " are allowed",
                    "apply them in parts");
            return result();
        }
        checkBase();
        problems.addAll(LongNames.problems(state, changes));
        planObjects();
        planDeletes();
        new Relations(state, planned, assumed, problems).check();
        return result();
    }

    private Plan result() {
        problems.sort(BY_PLACE);
        return new Plan(
                state.schemaVersion(), planned, problems, changes.options().allowDataLoss());
    }

    private void checkBase() {
        Problem stale = Ownership.staleBranch(state, changes.options());
        if (stale != null) {
            problems.add(stale);
        }
        long base = changes.options().baseSchemaVersion();
        if (base != 0 && base != state.schemaVersion()) {
            problem(
                    ProblemCode.STATE_CHANGED,
                    "the schema has changed since the plan was made: it is at version "
                            + state.schemaVersion()
                            + ", and the plan is for version "
                            + base,
                    "plan again and look at the difference");
        }
    }

    private void planObjects() {
        TreeMap<ObjectRef, Place> seen = new TreeMap<>();
        ObjectPlanner planner = new ObjectPlanner(state, changes.options(), problems);
        KafkaMirrors mirrors = new KafkaMirrors(state, changes.objects());
        DocumentDefaults defaults = new DocumentDefaults(state, changes.objects());
        for (DesiredObject object : changes.objects()) {
            Place first = seen.putIfAbsent(object.ref(), object.origin().place());
            if (first == null) {
                planned.add(planner.plan(defaults.completed(mirrors.completed(object))));
            } else {
                problems.add(
                        new Problem(
                                ProblemCode.DUPLICATE_OBJECT,
                                object.origin().place(),
                                object.ref() + " appears twice, first at " + first,
                                "keep one of them"));
            }
        }
    }

    private void planDeletes() {
        TreeMap<ObjectRef, Boolean> seen = new TreeMap<>();
        changes.objects().forEach(object -> seen.put(object.ref(), false));
        ObjectPlanner planner = new ObjectPlanner(state, changes.options(), problems);
        Set<ObjectRef> deletes = new TreeSet<>(changes.deletes());
        for (ObjectRef ref : changes.deletes()) {
            // An owned name holds the owner's id, so naming both deletes the owner only if it has
            // that id.
            ObjectRef owner = Owned.owner(ref.namespace(), ref.name());
            if (owner != null && deletes.contains(owner) && state.object(ref) != null) {
                continue;
            }
            Boolean deleted = seen.putIfAbsent(ref, true);
            if (deleted == null) {
                planner.planDelete(ref).ifPresent(planned::add);
            } else if (!deleted) {
                problem(
                        ProblemCode.DUPLICATE_OBJECT,
                        ref + " would be both deleted and created",
                        "delete it first, then apply");
            }
        }
    }

    private void problem(ProblemCode code, String message, String advice) {
        problems.add(Problem.of(code, message, advice));
    }
}
