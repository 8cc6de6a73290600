package io.hadron.core.cluster.document;

import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject;

/**
 * One object of an applied change set.
 *
 * @param id the object's id; for a delete, that of the deleted object
 * @param revision the object's revision after the change; 0 for a delete
 */
public record AppliedChange(ObjectRef ref, ChangeAction action, long id, long revision) {
    public enum ChangeAction {
        CREATE,
        CHANGE,
        /** The object is deleted and created again, and its data is lost. */
        REPLACE,
        DELETE,
        NONE
    }

    public static AppliedChange changed(SchemaObject object) {
        return new AppliedChange(
                object.ref(), ChangeAction.CHANGE, object.id().value(), object.meta().revision());
    }
}
