package io.hadron.simulation.client;

import io.hadron.simulation.broker.SimUpdate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The writes and acks of the clients in a run with a mirror or backups. */
public final class Orders {
    /** A record whose offset a client was told. */
    public record Receipt(long partition, long offset, SimUpdate update) {}

    /**
     * A transaction that may have committed.
     *
     * @param updates the ids of its records
     * @param acked the offset of the message that it acks, or -1
     */
    public record Transaction(List<Long> updates, long acked) {}

    private final List<Receipt> receipts = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<Long, List<Long>> results = new HashMap<>();
    private long lastId;

    SimUpdate update(String key, boolean deletes) {
        return new SimUpdate(++lastId, key, deletes);
    }

    /** Returns a record that is the result of handling the message at this offset. */
    SimUpdate result(long offset) {
        SimUpdate result = update("result", false);
        results.computeIfAbsent(offset, _ -> new ArrayList<>()).add(result.id());
        return result;
    }

    void confirmed(long partition, long baseOffset, List<SimUpdate> updates) {
        for (int i = 0; i < updates.size(); i++) {
            receipts.add(new Receipt(partition, baseOffset + i, updates.get(i)));
        }
    }

    void began(Transaction transaction) {
        transactions.add(transaction);
    }

    public List<Receipt> receipts() {
        return receipts;
    }

    public List<Transaction> transactions() {
        return transactions;
    }

    /** Returns the ids of the results of all attempts at a message. */
    public List<Long> results(long offset) {
        return results.getOrDefault(offset, List.of());
    }
}
