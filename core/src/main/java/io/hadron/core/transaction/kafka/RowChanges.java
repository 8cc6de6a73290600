package io.hadron.core.transaction.kafka;

import java.util.List;

/**
 * One batch in the log of a controller. An empty one proves that its leader still leads.
 *
 * @param forgotten the keys of removed rows
 */
public record RowChanges(List<ProducerRow> rows, List<Long> forgotten) {
    public RowChanges {
        rows = List.copyOf(rows);
        forgotten = List.copyOf(forgotten);
    }
}
