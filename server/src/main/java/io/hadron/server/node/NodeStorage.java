package io.hadron.server.node;

import io.hadron.control.log.DiskReads;
import io.hadron.server.config.ServerConfig;
import io.hadron.server.config.ShardsConfig;
import io.hadron.server.network.PooledBuffers;
import io.hadron.server.shard.ShardThread;
import io.hadron.server.shard.ShardWatch;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.rocksdb.RocksStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of a node, with the memory and the threads that work on it.
 *
 * @param diskReads for clients
 * @param catchUpReads for replicas that are behind
 * @param timer for short tasks of the whole node
 */
record NodeStorage(
        Store store,
        PooledBuffers buffers,
        List<ShardThread> shards,
        ExecutorService diskReads,
        DiskReads catchUpReads,
        ScheduledExecutorService timer) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);
    private static final int DISK_READ_THREADS = 2;
    private static final int CATCH_UP_THREADS = 6;

    static RocksStore openStore(
            ServerConfig config, NodeIdentity identity, int openFiles, StoreObserver observer)
            throws NodeStartException {
        NodeIdentity.First first = identity.first();
        OpenRequest request =
                first == null
                        ? OpenRequest.existing(identity.cluster(), identity.node())
                        : OpenRequest.create(identity.cluster(), identity.node(), first.storeId());
        StoreOpening opening =
                RocksStore.open(
                        config.storage().engine(config.node().data().resolve("store"), openFiles),
                        request,
                        Halt::storage,
                        observer);
        return switch (opening) {
            case StoreOpening.Refused refused ->
                    throw new NodeStartException(refused.reason(), refused.advice());
            case StoreOpening.Opened opened -> {
                LOG.info("store opened: {}", opened.getClass().getSimpleName());
                DataPrivacy.close(config.node().data(), identity.fresh());
                // The data directory may be a volume that belongs to another user.
                DataPrivacy.close(config.node().data().resolve("store"), false);
                yield (RocksStore) opened.store();
            }
        };
    }

    /** Starts the threads for an open store. */
    static NodeStorage start(
            ServerConfig config, Store store, CatchUpWatch catchUp, StartedParts parts) {
        List<ShardThread> shards = startShards(config.shards(), store, parts);
        ExecutorService diskReads = Workers.named("disk-read-", DISK_READ_THREADS);
        parts.undoWith(diskReads::shutdown);
        ScheduledExecutorService timer = new NodeTimer();
        parts.undoWith(timer::shutdownNow);
        ExecutorService catchUpReads = Workers.named("catch-up-read-", CATCH_UP_THREADS);
        parts.undoWith(catchUpReads::shutdownNow);
        return new NodeStorage(
                store,
                PooledBuffers.of(config),
                shards,
                diskReads,
                catchUp.reads(catchUpReads),
                timer);
    }

    private static List<ShardThread> startShards(
            ShardsConfig config, Store store, StartedParts parts) {
        int count = config.threads();
        List<ShardThread> shards = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ShardThread shard =
                    new ShardThread(
                            "shard-" + i, store, config.tailCache().bytes() / count, Halt::defect);
            shard.start();
            shards.add(parts.add(shard));
        }
        parts.undoWith(ShardWatch.start(shards, config.hangTimeout(), Halt::hang));
        return shards;
    }
}
