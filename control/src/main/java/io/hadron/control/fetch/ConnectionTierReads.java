package io.hadron.control.fetch;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.control.stream.PartitionReader;
import io.hadron.control.stream.StreamController;
import io.hadron.core.tier.TierSettings;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reads from the tier of one Kafka connection. They belong to no fetch: a fetch waits for one
 * as it waits for a commit, without any of its budget, and a later fetch takes a result that came
 * too late. A read counts towards its team's share of the memory from its start. Each partition's
 * entry belongs to its shard.
 */
final class ConnectionTierReads {
    /** With a download for each of a thousand partitions, none would finish soon. */
    private static final int AT_ONCE = 16;

    private static final long KEEP_MS = 5_000;
    private static final long RETRY_MS = 50;

    /** A read ends with its piece, which has about this size. */
    private static final int LARGEST_READ = TierSettings.Sizes.DEFAULT.pieceBytes();

    private final Shares memory;
    private final Supplier<Team> team;
    private final Map<StreamController, Download> downloads = new ConcurrentHashMap<>();
    private final AtomicInteger running = new AtomicInteger();

    /** One reader asks again for memory, so that a fetch does not wait until its end. */
    private final AtomicReference<@Nullable PartitionReader> retrying = new AtomicReference<>();

    ConnectionTierReads(Shares memory, Supplier<Team> team) {
        this.memory = memory;
        this.team = team;
    }

    /**
     * Returns true if {@link #take} has a result now. Otherwise the reader is woken when one
     * arrives. In both cases it must {@link #leave} in the end.
     */
    boolean await(StreamController partition, long from, int maxBytes, PartitionReader reader) {
        Download download = downloads.get(partition);
        if (download != null && download.from != from) {
            download.drop();
        }
        start(partition, from, maxBytes);
        download = downloads.get(partition);
        if (download == null) {
            retryLater(partition, reader);
            return false;
        }
        download.reader = reader;
        return download.result != null;
    }

    private void retryLater(StreamController partition, PartitionReader reader) {
        if (retrying.compareAndSet(null, reader)) {
            partition
                    .shard()
                    .schedule(
                            RETRY_MS,
                            () -> {
                                if (retrying.compareAndSet(reader, null)) {
                                    reader.dataArrived();
                                }
                            });
        }
    }

    /** Hands over the result with its references. */
    ReadResult take(StreamController partition) {
        Download download = Objects.requireNonNull(downloads.get(partition));
        download.end();
        return Objects.requireNonNull(download.result);
    }

    /** Ends the wait of a fetch. Its download goes on. */
    void leave(StreamController partition, PartitionReader reader) {
        retrying.compareAndSet(reader, null);
        Download download = downloads.get(partition);
        if (download != null && reader.equals(download.reader)) {
            download.reader = null;
            download.keep();
        }
    }

    /** Reads ahead for the next fetch, within half of the team's share. */
    void expect(StreamController partition, long from, int maxBytes) {
        Team owner = team.get();
        if (downloads.size() < AT_ONCE
                && memory.hasRoom(owner, memory.held(owner) + LARGEST_READ)) {
            start(partition, from, maxBytes);
        }
    }

    private void start(StreamController partition, long from, int maxBytes) {
        Team owner = team.get();
        int bytes = Math.min(maxBytes, LARGEST_READ);
        if (!downloads.containsKey(partition) && running.get() < AT_ONCE && reserve(owner, bytes)) {
            Download download = new Download(partition, from, owner, bytes);
            downloads.put(partition, download);
            running.incrementAndGet();
            boolean _ = partition.read(from, maxBytes, owner, download::arrived);
        }
    }

    /** Each team gets one read, whatever the others hold. */
    private boolean reserve(Team owner, int bytes) {
        return memory.tryTake(
                owner, bytes, memory.held(owner) == 0 ? Long.MAX_VALUE : memory.limit());
    }

    private final class Download {
        private final StreamController partition;
        private final long from;
        private final Team owner;
        private @Nullable PartitionReader reader;
        private @Nullable ReadResult result;
        private @Nullable ShardTimer expiry;
        private long reserved;

        Download(StreamController partition, long from, Team owner, int reserved) {
            this.partition = partition;
            this.from = from;
            this.owner = owner;
            this.reserved = reserved;
        }

        void arrived(ReadResult found) {
            running.decrementAndGet();
            if (!equals(downloads.get(partition))) {
                FetchReadAhead.release(found);
                memory.give(owner, reserved);
                return;
            }
            if (found instanceof ReadResult.TierWait) {
                memory.give(owner, reserved);
                end(); // the reader asks again
            } else {
                result = found;
            }
            if (reader == null) {
                keep();
            } else {
                reader.dataArrived();
            }
        }

        /** Without memory, the next fetch has to find the batches in the tier's cache. */
        void keep() {
            if (result == null || expiry != null) {
                return;
            }
            long bytes =
                    FetchReadAhead.batchesOf(result).stream()
                            .mapToLong(batch -> batch.payload().size())
                            .sum();
            if (bytes <= reserved || memory.tryTake(owner, bytes - reserved)) {
                memory.give(owner, Math.max(0, reserved - bytes));
                reserved = bytes;
                expiry = partition.shard().schedule(KEEP_MS, this::drop);
            } else {
                drop();
            }
        }

        void drop() {
            end();
            if (result != null) {
                FetchReadAhead.release(result);
            }
        }

        void end() {
            downloads.remove(partition);
            // A read that still runs needs its memory until it arrives.
            if (result != null) {
                memory.give(owner, reserved);
            }
            if (expiry != null) {
                expiry.cancel();
            }
        }
    }
}
