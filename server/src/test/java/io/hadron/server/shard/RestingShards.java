package io.hadron.server.shard;

import static io.hadron.fixtures.time.Patience.await;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for shards that have nothing to do. */
final class RestingShards {

    private RestingShards() {}

    /**
     * Returns when the shard's thread is parked. A thread that has not run yet is not busy either,
     * but its first turn is still to come.
     */
    static void awaitRest(ShardThread shard) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> !shard.isBusy() && isParked(shard));
    }

    private static boolean isParked(ShardThread shard) {
        Thread thread = shard.thread();
        return shard.equals(LockSupport.getBlocker(thread))
                && thread.getState() != Thread.State.RUNNABLE;
    }
}
