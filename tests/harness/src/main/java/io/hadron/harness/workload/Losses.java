package io.hadron.harness.workload;

import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.history.Outcome;
import java.util.HashSet;
import java.util.Set;

/** Counts the records whose loss the ack level allows. */
public final class Losses {
    private Losses() {}

    /**
     * Returns the number of acknowledged writes without a promise that are missing in the final
     * read.
     */
    public static long count(History history) {
        Set<String> found = new HashSet<>();
        for (Observation seen : history.observations()) {
            if (seen instanceof Observation.FinalPartition partition) {
                partition.records().forEach(record -> found.add(record.value()));
            }
        }
        return history.observations().stream()
                .filter(seen ->
                        seen instanceof Observation.Produced produced
                                && produced.mayBeLost()
                                && produced.outcome() == Outcome.OK
                                && !found.contains(produced.value()))
                .count();
    }
}
