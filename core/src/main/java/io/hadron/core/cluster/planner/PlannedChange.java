package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Place;
import io.hadron.core.model.Spec;
import io.hadron.core.model.SpecReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change that a change set would make to one object.
 *
 * @param fields the changed fields; for a new object, all fields
 * @param losses descriptions of the data that would be lost
 * @param origin of the document; {@link Origin#NONE} for a delete
 * @param target the complete spec, with defaults; null for a delete
 */
public record PlannedChange(
        ObjectRef ref,
        ChangeAction action,
        List<FieldChange> fields,
        List<String> losses,
        Origin origin,
        @Nullable Target target) {
    public PlannedChange {
        fields = List.copyOf(fields);
        losses = List.copyOf(losses);
    }

    /** The first line of the document. */
    public Place place() {
        return origin.place();
    }

    /** Returns true if a following object replaces one. Its stream may be replaced with it. */
    public boolean followsAnew() {
        return action == ChangeAction.REPLACE && target != null && target.spec().follows();
    }

    /** Null for a delete. */
    public @Nullable Spec spec() {
        return target == null ? null : target.spec();
    }

    /** Returns true if the present object goes away. */
    boolean removes() {
        return action == ChangeAction.DELETE || action == ChangeAction.REPLACE;
    }

    List<SpecReference> references() {
        return target == null ? List.of() : target.spec().references(ref);
    }
}
