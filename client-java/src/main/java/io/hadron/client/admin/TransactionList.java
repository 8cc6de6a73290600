package io.hadron.client.admin;

import java.util.List;

/**
 * The unfinished transactions of a cluster, oldest first.
 *
 * @param omitted the number of further transactions: a controller lists its oldest 1,000
 * @param unanswered one message for each controller whose transactions are missing
 */
public record TransactionList(
        List<TransactionInfo> transactions, long omitted, List<String> unanswered) {
    public TransactionList {
        transactions = List.copyOf(transactions);
        unanswered = List.copyOf(unanswered);
    }
}
