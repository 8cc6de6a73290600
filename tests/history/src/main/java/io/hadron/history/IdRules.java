package io.hadron.history;

import io.hadron.history.Observation.FinalIds;
import io.hadron.history.Observation.IdConfirmed;
import io.hadron.history.Observation.IdTooOld;
import io.hadron.history.Observation.Identified;
import io.hadron.history.Observation.Indexed;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the promises of OutTable streams. */
record IdRules(History history, List<Violation> violations) {
    void check() {
        for (FinalIds end : history.all(FinalIds.class)) {
            Map<String, Identified> stored = new HashMap<>();
            for (Identified record : end.records()) {
                Identified first = stored.putIfAbsent(record.id(), record);
                if (first != null) {
                    add(
                            first.forgotten() ? Rule.O6_LOUD_HORIZON : Rule.O1_ONE_RECORD,
                            record + " repeats " + first);
                }
            }
            history.all(IdConfirmed.class)
                    .forEach(receipt -> check(receipt, stored.get(receipt.id())));
            checkSet(end, stored);
            history.all(Indexed.class).forEach(index -> check(index, stored));
        }
    }

    private void check(IdConfirmed receipt, @Nullable Identified found) {
        if (found == null || found.offset() != receipt.offset()) {
            add(
                    receipt.duplicate() ? Rule.O4_TRUE_DUPLICATE : Rule.O2_TRUE_RECEIPT,
                    "told " + receipt + ", found " + found);
        }
    }

    private void checkSet(FinalIds end, Map<String, Identified> stored) {
        Set<String> refused = new HashSet<>();
        boolean forgets = end.records().stream().anyMatch(Identified::forgotten);
        for (IdTooOld refusal : history.all(IdTooOld.class)) {
            Identified found = stored.get(refusal.id());
            if (found == null ? !forgets : !found.forgotten()) {
                add(Rule.O6_LOUD_HORIZON, refusal + " within the horizon");
            }
            refused.add(refusal.id());
        }
        for (String id : end.sent()) {
            if (!stored.containsKey(id) && !refused.contains(id)) {
                add(Rule.O3_EXACT_SET, "id " + id + " is missing");
            }
        }
    }

    private void check(Indexed index, Map<String, Identified> stored) {
        index.offsets()
                .forEach((id, offset) -> {
                    Identified found = stored.get(id);
                    if (found == null
                            ? offset >= 0
                            : offset != found.offset() && !(offset < 0 && found.forgotten())) {
                        add(
                                Rule.O5_INDEX_FOLLOWS_LOG,
                                index.replica()
                                        + " has "
                                        + id
                                        + " at "
                                        + offset
                                        + ", the log has "
                                        + found);
                    }
                });
    }

    private void add(Rule rule, String text) {
        violations.add(new Violation(rule, text));
    }
}
