package io.hadron.core.transaction;

import io.hadron.core.model.Ending;
import java.util.List;

/** An order of the {@link TransactionMachine} to its driver. */
public sealed interface TransactionEffect {
    /** Append the entry, and report its commit to {@link TransactionMachine#committed}. */
    record LogEntry(TransactionEntry entry) implements TransactionEffect {}

    /** Tell a participant how a transaction ended. The message may be lost. */
    record Decide(long group, long id, Ending ending, List<Long> baseOffsets)
            implements TransactionEffect {}
}
