package io.hadron.outbox;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Remembers the rows that still wait although the connector is done with them. Not thread-safe. */
final class Leftovers {
    /** The refused rows that no column marks, by their version without the digest. */
    private final Map<Row.Version, Set<Row.Version>> passedOver = new HashMap<>();

    /** The rows of the last batch, and the number of batches in a row that have settled each. */
    private Map<Row.Version, Integer> settled = new HashMap<>();

    void passOver(Row.Version row) {
        passedOver.computeIfAbsent(row.withoutDigest(), _ -> new HashSet<>()).add(row);
    }

    /** A row that has changed since its refusal gets another try. */
    boolean isPassedOver(Row.Version row) {
        Set<Row.Version> known = passedOver.get(row.withoutDigest());
        return known != null && (row.digest() == null || known.contains(row));
    }

    int passedOver() {
        return passedOver.values().stream().mapToInt(Set::size).sum();
    }

    /** Forgets the refused rows that are gone, given all rows that wait. */
    void keepOnly(Collection<Row.Version> waiting) {
        Set<Row.Version> present = new HashSet<>(waiting);
        passedOver
                .entrySet()
                .removeIf(known -> {
                    if (!present.contains(known.getKey())) {
                        known.getValue().retainAll(present);
                    }
                    return known.getValue().isEmpty();
                });
    }

    void clear() {
        passedOver.clear();
        settled.clear();
    }

    /** Notes the rows that a batch has deleted or marked. */
    void settled(Collection<Row> rows) {
        Map<Row.Version, Integer> now = new HashMap<>();
        rows.forEach(row -> now.put(row.version(), returns(row) + 1));
        settled = now;
    }

    /**
     * Returns how often the row has come back unchanged. Row security, a rule or a trigger can undo
     * a statement without an error, and even without a wrong count of rows.
     */
    int returns(Row row) {
        return settled.getOrDefault(row.version(), 0);
    }
}
