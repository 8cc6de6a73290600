package io.hadron.simulation.workflow.model;

import io.hadron.history.Rule;
import io.hadron.history.Violation;

/** The log says something that the model cannot follow. */
public final class BrokenRule extends RuntimeException {
    private static final long serialVersionUID = 1;

    public BrokenRule(Rule rule, String text) {
        super(new Violation(rule, text).toString());
    }
}
