package io.hadron.bench.restart;

import io.hadron.client.Acks;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.core.model.FeatureLevel;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Kills one of three nodes and starts it again at once, while a client writes to up to a hundred of
 * many partitions. Only records that are published after the kill count.
 */
public final class KilledNode {
    private static final int NODES = 3;
    private static final long ROUND_MS = 250;
    private static final int MOST_IN_USE = 106;

    /** Longer than a partition counts as in use after an earlier load. */
    private static final int ROUNDS_BEFORE = 28;

    /**
     * The times are seconds. All but {@code longestWrite} count from the kill.
     *
     * @param failOver until each replicated partition in use has acknowledged a record
     * @param longestWrite the longest wait for a later ack, until {@code all}
     * @param restarted until the killed node serves the partitions in use: it has stored a new
     *     record of each replicated one, and acknowledged one for those that only it holds
     * @param ready until the killed node has opened all its partitions
     * @param all until also every partition has a leader, or is dormant
     * @param dormantTerms new terms for each dormant partition; NaN if there was none
     * @param dormantWrites new log entries for each of them
     */
    public record Times(
            double failOver,
            double longestWrite,
            double restarted,
            double ready,
            double all,
            double dormantTerms,
            double dormantWrites) {}

    private KilledNode() {}

    /**
     * Measures a cluster that has the streams.
     *
     * @param kill returns when the node's process has ended
     * @param restart returns when the node is ready
     */
    public static Times measure(
            HadronClient client, ManyStreams streams, Runnable kill, Runnable restart) {
        try (var used = new UsedPartitions(client, streams.replicated(), Acks.MAJORITY);
                var onAll = new UsedPartitions(client, streams.replicated(), Acks.ALL);
                var sole = new UsedPartitions(client, List.of(ManyStreams.SOLE), Acks.MAJORITY)) {
            ManyStreams.await("even leaders", () -> isEven(client.admin().status()));
            ManyStreams.await(
                    "dormant partitions",
                    () -> {
                        used.write().join();
                        ClusterStatus status = client.admin().status();
                        return status.featureLevel() < FeatureLevel.JOURNAL
                                || status.dormantGroups() >= streams.partitions() - MOST_IN_USE;
                    });
            DormantPartitions dormant =
                    new DormantPartitions(client, streams, () -> used.write().join());
            onAll.write().join();
            for (int round = 0; round < ROUNDS_BEFORE; round++) {
                CompletableFuture.allOf(used.write(), sole.write()).join();
                ManyStreams.pause(ROUND_MS);
            }
            long killed = System.nanoTime();
            kill.run();
            var ready =
                    CompletableFuture.runAsync(restart, Thread.ofPlatform()::start)
                            .thenApply(_ -> System.nanoTime());
            var all = ready.thenApplyAsync(_ -> allLed(client), Thread.ofPlatform()::start);
            var failOver = used.write();
            var restarted = onAll.write().thenCombine(sole.write(), Math::max);
            long failedOver = failOver.join();
            long longest = longestWrite(used, all);
            restarted.join();
            DormantPartitions.Growth growth = dormant.growth();
            return new Times(
                    (failedOver - killed) / 1e9,
                    longest / 1e9,
                    (restarted.join() - killed) / 1e9,
                    (ready.join() - killed) / 1e9,
                    (all.join() - killed) / 1e9,
                    growth.terms(),
                    growth.entries());
        }
    }

    /** The killed node must have about its share of the leaders. */
    private static boolean isEven(ClusterStatus status) {
        return status.nodes().stream()
                .allMatch(node -> node.leaders() >= 0.9 * status.groups().total() / NODES);
    }

    private static long allLed(HadronClient client) {
        // The balancer moves leaders back to the started node, a hundredth of all at a time.
        ManyStreams.await("leaders for all partitions", () -> client.admin().status().ready());
        return System.nanoTime();
    }

    private static long longestWrite(UsedPartitions used, CompletableFuture<?> until) {
        long longest = 0;
        do {
            ManyStreams.pause(ROUND_MS);
            long sent = System.nanoTime();
            longest = Math.max(longest, used.write().join() - sent);
        } while (!until.isDone());
        return longest;
    }
}
