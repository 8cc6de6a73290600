package io.hadron.client;

/**
 * The work of {@link HadronClient#inTransaction}. It may run several times, so it should have no
 * other effects.
 */
@FunctionalInterface
public interface TransactionBlock {
    /** Adds the statements. The caller commits; an exception rolls back. */
    void run(Transaction transaction);
}
