package io.hadron.core.transaction;

import java.util.List;

/** A durable fact of a transaction controller. Neither a begin nor a rollback is logged. */
public sealed interface TransactionEntry {
    /** Ids below {@code end} may have been given out. A later leader starts there. */
    record Reserved(long end) implements TransactionEntry {}

    /**
     * The decision to commit. The transaction is committed when this entry is.
     *
     * @param metadataVersion a version of the metadata that knew all participants. A participant is
     *     deleted if this or a later version lacks it
     */
    record Committing(long id, long metadataVersion, List<Part> parts) implements TransactionEntry {
        public Committing {
            parts = List.copyOf(parts);
        }
    }

    /** All participants have durably applied the commit. */
    record Applied(long id) implements TransactionEntry {}

    /**
     * One participant of a commit.
     *
     * @param baseOffsets the batches in a partition; empty for a consumer controller
     */
    record Part(long group, List<Long> baseOffsets) {
        public Part {
            baseOffsets = List.copyOf(baseOffsets);
        }
    }
}
