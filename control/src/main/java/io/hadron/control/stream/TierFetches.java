package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.share.Team;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reads from the tier of one Kafka connection. They belong to no fetch: a fetch waits for one
 * as it waits for a commit, without any of its budget, and a later fetch takes a result that came
 * too late. Each partition's entry belongs to its shard.
 */
final class TierFetches {
    /** With a download for each of a thousand partitions, none would finish soon. */
    private static final int AT_ONCE = 16;

    private static final long KEEP_MS = 5_000;

    private final ReadMemory memory;
    private final Supplier<Team> team;
    private final Map<StreamController, Download> downloads = new ConcurrentHashMap<>();
    private final AtomicInteger running = new AtomicInteger();

    TierFetches(ReadMemory memory, Supplier<Team> team) {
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
            return false;
        }
        download.reader = reader;
        return download.result != null;
    }

    /** Hands over the result with its references. */
    ReadResult take(StreamController partition) {
        Download download = Objects.requireNonNull(downloads.get(partition));
        download.end();
        return Objects.requireNonNull(download.result);
    }

    /** Ends the wait of a fetch. Its download goes on. */
    void leave(StreamController partition, PartitionReader reader) {
        Download download = downloads.get(partition);
        if (download != null && reader.equals(download.reader)) {
            download.reader = null;
            download.keep();
        }
    }

    /** Reads ahead for the next fetch. */
    void expect(StreamController partition, long from, int maxBytes) {
        if (downloads.size() < AT_ONCE) {
            start(partition, from, maxBytes);
        }
    }

    private void start(StreamController partition, long from, int maxBytes) {
        if (!downloads.containsKey(partition) && running.get() < AT_ONCE) {
            Download download = new Download(partition, from);
            downloads.put(partition, download);
            running.incrementAndGet();
            boolean _ = partition.read(from, maxBytes, team.get(), download::arrived);
        }
    }

    private final class Download {
        private final StreamController partition;
        private final long from;
        private @Nullable PartitionReader reader;
        private @Nullable ReadResult result;
        private @Nullable ShardTimer expiry;
        private long reserved;

        Download(StreamController partition, long from) {
            this.partition = partition;
            this.from = from;
        }

        void arrived(ReadResult found) {
            running.decrementAndGet();
            if (!equals(downloads.get(partition))) {
                FetchAhead.release(found);
                return;
            }
            if (found instanceof ReadResult.TierWait) {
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
                    FetchAhead.batchesOf(result).stream()
                            .mapToLong(batch -> batch.payload().size())
                            .sum();
            if (memory.tryTake(bytes)) {
                reserved = bytes;
                expiry = partition.shard().schedule(KEEP_MS, this::drop);
            } else {
                drop();
            }
        }

        void drop() {
            end();
            if (result != null) {
                FetchAhead.release(result);
            }
        }

        void end() {
            downloads.remove(partition);
            memory.giveBack(reserved);
            if (expiry != null) {
                expiry.cancel();
            }
        }
    }
}
