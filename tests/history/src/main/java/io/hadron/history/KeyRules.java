package io.hadron.history;

import io.hadron.history.Observation.FinalIds;
import io.hadron.history.Observation.KeyAcked;
import io.hadron.history.Observation.KeyDelivered;
import io.hadron.history.Observation.KeyRecovers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the promises of a group that is ordered by key, holds a key after a failure, and never
 * gives a message up.
 */
record KeyRules(History history, List<Violation> violations) {
    /** A delivery, and its position in the history. */
    private record Seen(KeyDelivered delivery, int position) {}

    void check() {
        Map<Long, Integer> firstAck = new HashMap<>();
        Map<String, List<Seen>> byKey = new TreeMap<>();
        List<Observation> all = history.observations();
        for (int at = 0; at < all.size(); at++) {
            if (all.get(at) instanceof KeyAcked ack) {
                firstAck.putIfAbsent(ack.offset(), at);
            } else if (all.get(at) instanceof KeyDelivered delivery) {
                byKey.computeIfAbsent(delivery.key(), _ -> new ArrayList<>())
                        .add(new Seen(delivery, at));
                if (delivery.earlyMs() > 0) {
                    add(Rule.K3_DELAY, delivery + " came early");
                }
            } else if (all.get(at) instanceof KeyRecovers failing) {
                checkOthersDone(failing.key(), firstAck.keySet());
            }
        }
        byKey.values().forEach(deliveries -> checkOrder(deliveries, firstAck));
    }

    private void checkOthersDone(String failing, Set<Long> acked) {
        for (FinalIds end : history.all(FinalIds.class)) {
            end.records().stream()
                    .filter(record ->
                            !record.key().equals(failing) && !acked.contains(record.offset()))
                    .forEach(record ->
                            add(
                                    Rule.K2_KEYS_APART,
                                    record + " was not processed while " + failing + " failed"));
        }
    }

    private void checkOrder(List<Seen> deliveries, Map<Long, Integer> firstAck) {
        deliveries.sort(Comparator.comparingLong(seen -> seen.delivery().turn()));
        Set<Long> passed = new HashSet<>();
        long highest = -1;
        KeyDelivered before = null;
        for (Seen seen : deliveries) {
            KeyDelivered next = seen.delivery();
            if (before != null && before.offset() != next.offset()) {
                passed.add(before.offset());
                if (firstAck.getOrDefault(before.offset(), Integer.MAX_VALUE) > seen.position()) {
                    add(Rule.K1_KEY_ORDER, next + " is out together with " + before);
                } else if (passed.contains(next.offset())
                        || (!next.delayed() && next.offset() < highest)) {
                    add(Rule.K1_KEY_ORDER, next + " follows " + before);
                }
            }
            highest = next.delayed() ? highest : Math.max(highest, next.offset());
            before = next;
        }
    }

    private void add(Rule rule, String text) {
        violations.add(new Violation(rule, text));
    }
}
