package io.hadron.server.node;

import io.hadron.control.compaction.Cleaner;
import io.hadron.control.node.Partitions;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.StreamController;
import io.hadron.server.config.StoreConfig;
import io.hadron.server.metrics.BrokerMetrics;
import io.hadron.server.reads.Scrub;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Periodic work for every partition: enforces retention, starts compaction, and forgets idle
 * producers. On the node's timer.
 */
final class Housekeeping implements Runnable {
    private static final long FIRST_MS = 1_000;
    private static final int AT_ONCE = 50;

    private final Store store;
    private final Partitions partitions;
    private final Cleaner cleaner;

    Housekeeping(Store store, Partitions partitions, Cleaner cleaner) {
        this.cleaner = cleaner;
        this.store = store;
        this.partitions = partitions;
    }

    /**
     * Schedules the periodic work, and starts the {@link Scrub}.
     *
     * @return stops the scrub and the cleaner
     */
    static AutoCloseable start(
            StoreConfig config,
            Store store,
            Partitions partitions,
            ScheduledExecutorService timer,
            BrokerMetrics metrics) {
        CleanerThread cleaning = new CleanerThread(config.compactRate(), metrics);
        timer.scheduleWithFixedDelay(
                new Housekeeping(store, partitions, cleaning.cleaner()),
                FIRST_MS,
                config.retentionInterval().toMillis(),
                TimeUnit.MILLISECONDS);
        metrics.gauge(
                "hadron.groups.stopped",
                "Control groups that this node has given up",
                () -> partitions.stopped().size());
        long rate = config.scrubRate().bytes();
        if (rate == 0) {
            return cleaning;
        }
        Scrub scrub = new Scrub(store, partitions::logs, rate, config.scrubInterval().toMillis());
        metrics.counter("hadron.scrub.bytes", "Bytes read to find damage", scrub::bytes);
        metrics.counter(
                "hadron.scrub.damaged", "Damaged batches found by these reads", scrub::damaged);
        scrub.start();
        return () -> {
            try (cleaning) {
                scrub.close();
            }
        };
    }

    @Override
    public void run() {
        try {
            if (!store.health().open()) {
                return;
            }
        } catch (StoreClosedException e) {
            return; // stopping
        }
        Map<Shard, List<StreamController>> byShard = new HashMap<>();
        for (StreamController partition : partitions.all()) {
            byShard.computeIfAbsent(partition.shard(), shard -> new ArrayList<>()).add(partition);
        }
        // One task for each shard, not for each partition: each task may wake the shard's thread.
        byShard.forEach((shard, found) -> shard.execute(() -> keep(shard, found, 0)));
    }

    private void keep(Shard shard, List<StreamController> partitions, int from) {
        int to = Math.min(partitions.size(), from + AT_ONCE);
        for (StreamController partition : partitions.subList(from, to)) {
            partition.enforceRetention();
            cleaner.check(partition);
        }
        if (to < partitions.size()) {
            shard.execute(
                    () -> keep(shard, partitions, to)); // after the tasks that arrived meanwhile
        }
    }
}
