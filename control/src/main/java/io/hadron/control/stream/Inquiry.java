package io.hadron.control.stream;

import io.hadron.control.shard.Shard;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Asks for the outcome of the transactions that a participant holds, since a decision may be lost
 * and a new controller does not know the open transactions of the old one. It asks every 0.2
 * seconds while a fail-over may be under way, and later every 1.6 seconds.
 */
public final class Inquiry {
    private static final int TICK_MS = 200;
    private static final int EAGER_TICKS = 16;
    private static final int LONGEST_TICKS = 8;
    private static final int OVERDUE_MS = 60_000;

    private final Shard shard;
    private final TransactionOutbox outbox;
    private final Supplier<Collection<Long>> held;
    private Map<Long, Integer> ticks = Map.of();
    private boolean ticking;
    private volatile int overdue;

    /**
     * @param held the transactions that the participant holds; empty while it does not lead
     */
    public Inquiry(Shard shard, TransactionOutbox outbox, Supplier<Collection<Long>> held) {
        this.shard = shard;
        this.outbox = outbox;
        this.held = held;
    }

    /** Starts asking, until the participant holds nothing. */
    public void start() {
        if (!ticking) {
            ticking = true;
            shard.schedule(TICK_MS, this::tick);
        }
    }

    private void tick() {
        Map<Long, Integer> now = new HashMap<>();
        int late = 0;
        for (long transaction : held.get()) {
            int age = ticks.getOrDefault(transaction, -1) + 1;
            now.put(transaction, age);
            late += age >= OVERDUE_MS / TICK_MS ? 1 : 0;
            if (age > 0 && (age < EAGER_TICKS || age % LONGEST_TICKS == 0)) {
                outbox.toController(transaction, message -> message.addAsked(transaction));
            }
        }
        ticks = now;
        overdue = late;
        ticking = false;
        if (!now.isEmpty()) {
            start();
        }
    }

    /** How long this leader has held the transaction, at least. */
    long ageMs(long transaction) {
        return (long) TICK_MS * ticks.getOrDefault(transaction, 0);
    }

    /** The number of transactions held for more than a minute. Thread-safe. */
    public int overdue() {
        return overdue;
    }
}
