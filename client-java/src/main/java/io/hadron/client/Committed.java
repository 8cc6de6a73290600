package io.hadron.client;

import java.util.List;

/**
 * The result of a commit.
 *
 * @param id the id of the transaction
 * @param receipts in the order of {@link Transaction#publish}. An offset is -1 if the answer to the
 *     commit was lost and the broker remembers only the outcome
 */
public record Committed(String id, List<Receipt> receipts) {
    public Committed {
        receipts = List.copyOf(receipts);
    }
}
