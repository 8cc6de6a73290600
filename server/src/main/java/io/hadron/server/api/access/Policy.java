package io.hadron.server.api.access;

import io.hadron.control.session.Caller;

/**
 * Decides who has which right. Its answers are remembered, so they must not change: new rules are a
 * new policy. Called on event loops; must not block.
 */
@FunctionalInterface
public interface Policy {
    /** Allows everything. */
    Policy OPEN = (_, _, _) -> true;

    boolean allows(Caller caller, Right right, Target target);
}
