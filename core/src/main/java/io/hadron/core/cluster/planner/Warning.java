package io.hadron.core.cluster.planner;

import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;

/**
 * A hazard in a document.
 *
 * @param harmful it leads to a wrong result or a loss, so only a stored document may keep it
 */
public record Warning(
        ObjectRef object, Place place, String message, String advice, boolean harmful) {
    public Warning(ObjectRef object, Place place, String message, String advice) {
        this(object, place, message, advice, false);
    }

    /** Returns the warning as a plan shows it, below its object. */
    public String text() {
        return message
                + "; "
                + advice
                + (place.file().isEmpty() ? "" : " (" + place.file() + ":" + place.line() + ")");
    }

    Problem refusal() {
        return new Problem(ProblemCode.INVALID_VALUE, place, object + ": " + message, advice);
    }
}
