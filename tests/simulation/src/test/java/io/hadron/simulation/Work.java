package io.hadron.simulation;

import io.hadron.history.Observation;
import io.hadron.history.Outcome;
import java.util.EnumSet;
import java.util.Set;

/** The situations that show in the figures of a run, or in the history of its clients. */
enum Work {
    NODE_JOINED,
    NODE_LEFT,
    MANY_RECORDS_READ,
    RECORD_CONFIRMED,
    SETTLEMENT_CONFIRMED,
    TRANSACTION_COMMITTED,
    OUTCOME_RESOLVED,
    ID_STORED,
    ID_REPEATED,
    KEY_DELIVERED,
    DELAYED_KEY_DELIVERED;

    static Set<Work> doneIn(SimulationResult run) {
        Set<Work> done = EnumSet.noneOf(Work.class);
        if (run.figures().joined() > 0) {
            done.add(NODE_JOINED);
        }
        if (run.figures().left() > 0) {
            done.add(NODE_LEFT);
        }
        if (run.figures().records() > 30) {
            done.add(MANY_RECORDS_READ);
        }
        for (Observation seen : run.history()) {
            if (seen instanceof Observation.Produced sent && sent.outcome() == Outcome.OK) {
                done.add(RECORD_CONFIRMED);
            } else if (seen instanceof Observation.Settled ack && ack.outcome() == Outcome.OK) {
                done.add(SETTLEMENT_CONFIRMED);
            } else if (seen instanceof Observation.Transacted end && end.outcome() == Outcome.OK) {
                done.add(TRANSACTION_COMMITTED);
            } else if (seen instanceof Observation.Resolved) {
                done.add(OUTCOME_RESOLVED);
            } else if (seen instanceof Observation.IdConfirmed id) {
                done.add(id.duplicate() ? ID_REPEATED : ID_STORED);
            } else if (seen instanceof Observation.KeyDelivered key) {
                done.add(key.delayed() ? DELAYED_KEY_DELIVERED : KEY_DELIVERED);
            }
        }
        return done;
    }
}
