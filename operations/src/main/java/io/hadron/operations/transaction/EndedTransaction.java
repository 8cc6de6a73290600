package io.hadron.operations.transaction;

import io.hadron.client.TransactionOutcome;

/**
 * The final outcome of a transaction.
 *
 * @param id such as {@code 2-0000004f1c}
 * @param outcome {@code FORGOTTEN} if it ended so long ago that the cluster no longer knows how
 */
public record EndedTransaction(String id, TransactionOutcome outcome) {}
