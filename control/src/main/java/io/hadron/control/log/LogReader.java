package io.hadron.control.log;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.HeapAccount;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.shard.Tail;
import io.hadron.proto.batch.BatchView;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Reads batches of any group. Batches in memory are returned at once; others are read on a reader
 * thread, because a disk read would block the whole shard.
 */
public final class LogReader {
    private static final long RETRY_MS = 2;
    private static final BufferPool ON_HEAP = bytes -> new HeapPayload(ByteBuffer.allocate(bytes));

    private final HeapAccount heap = new HeapAccount();
    private final Store store;
    private final BufferPool buffers;
    private final DiskReads readers;
    private final TrafficObserver traffic;

    /**
     * @param readers platform threads that may block
     */
    public LogReader(Store store, BufferPool buffers, Executor readers, TrafficObserver traffic) {
        this.store = store;
        this.buffers = buffers;
        this.readers = readers::execute;
        this.traffic = traffic;
    }

    /** The threads for reads that clients wait for. */
    DiskReads threads() {
        return readers;
    }

    /**
     * Reads whole batches, starting with the batch that holds {@code from}. All of them end at or
     * below {@code end}. Returns at least one batch, and about {@code maxBytes} at most. Shard
     * thread of the log.
     *
     * @param then receives the result on the shard; called before this method returns if the result
     *     comes from memory
     * @return whether {@code then} was called already
     */
    public boolean read(ReplicaLog log, long from, long end, int maxBytes, Consumer<LogRead> then) {
        return read(log, from, end, maxBytes, readers, then);
    }

    /** Like the method above, but reads from disk on the given threads. */
    boolean read(
            ReplicaLog log,
            long from,
            long end,
            int maxBytes,
            DiskReads threads,
            Consumer<LogRead> then) {
        if (from < log.lowMark()) {
            then.accept(new LogRead.BelowLowMark(log.lowMark()));
            return true;
        }
        if (from >= end) {
            then.accept(new ReadResult.Batches(List.of()));
            return true;
        }
        List<StoredBatch> cached = log.tail().read(from, end, maxBytes);
        traffic.looked(!cached.isEmpty());
        note(log.tail(), from, maxBytes, cached.size());
        if (!cached.isEmpty()) {
            then.accept(Gaps.from(log.lowMark(), new ReadResult.Batches(cached)));
            return true;
        }
        long sure = Math.min(end, log.unsureFrom());
        if (from >= sure) {
            // A truncation is not on disk yet: a read now could return entries that were never
            // committed.
            log.shard().schedule(RETRY_MS, () -> read(log, from, end, maxBytes, threads, then));
            return false;
        }
        long logEnd = log.endOffset();
        int passes = log.passes();
        threads.execute(() -> {
            LogRead result;
            try {
                result = readFromDisk(log.group(), from, sure, maxBytes, buffers, threads.once());
                if (result instanceof ReadResult.Batches(List<StoredBatch> found)
                        && !found.isEmpty()) {
                    long next = found.getLast().lastOffset() + 1;
                    threads.spent(log.group(), from, next, logEnd, size(found));
                }
            } catch (OutOfBuffersException
                    | OutOfMemoryError
                            e) { // direct memory ran out; a lack of heap would show elsewhere
                result = new ReadResult.Overloaded(String.valueOf(e.getMessage()));
            } catch (StoreClosedException e) {
                return; // the node is stopping, so nobody waits for the result
            } catch (RuntimeException e) {
                log.shard()
                        .execute(() -> {
                            throw e; // rethrown on the shard, which reports it; here the reader
                            // would wait forever
                        });
                return;
            }
            LogRead found = result;
            log.shard()
                    .execute(() -> {
                        if (passes != log.passes()
                                && found instanceof ReadResult.Batches outdated) {
                            // The replica may forget which of the removed batches were rolled back.
                            outdated.batches().forEach(batch -> batch.payload().release());
                            read(log, from, end, maxBytes, threads, then);
                        } else {
                            then.accept(Gaps.from(log.lowMark(), judged(log, found)));
                        }
                    });
        });
        return false;
    }

    private static void note(Tail tail, long from, int maxBytes, int batches) {
        if (batches == 0) {
            tail.missed(from);
        } else if (maxBytes == 1) { // the way to ask for a single batch
            tail.lookedUp(from);
        } else {
            tail.followed(from, batches);
        }
    }

    private static long size(List<StoredBatch> found) {
        return found.stream().mapToLong(batch -> batch.payload().size()).sum();
    }

    /**
     * Reports damage to the log. If the copy is being repaired, the reader should retry: another
     * node will lead soon.
     */
    private static LogRead judged(ReplicaLog log, LogRead result) {
        if (result instanceof ReadResult.Damaged damaged) {
            log.damaged(damaged);
            if (log.isRepairing()) {
                return new ReadResult.Overloaded("a damaged copy is being replaced");
            }
        }
        return result;
    }

    /**
     * Like {@link #read}, but blocks on the disk. Use it only where the log is short and the group
     * must wait anyway. Returns no batches if none are written yet.
     */
    public LogRead readNow(ReplicaLog log, long from, long end, int maxBytes) {
        List<StoredBatch> cached = log.tail().read(from, end, maxBytes);
        long sure = Math.min(end, log.unsureFrom());
        if (!cached.isEmpty() || from >= sure) {
            return new ReadResult.Batches(cached);
        }
        LogRead found = readFromDisk(log.group(), from, sure, maxBytes);
        if (found instanceof ReadResult.Damaged damaged) {
            log.damaged(damaged);
        }
        return found;
    }

    /**
     * Reads from disk on the caller's thread, into heap memory. For groups that cannot continue
     * without the data: a lack of direct buffers must not stop them.
     */
    public LogRead readFromDisk(long group, long from, long end, int maxBytes) {
        // A node opens thousands of short logs at its start: none needs a buffer of full size.
        int room = Math.clamp(store.bounds(group).sizeBytes(), 1, maxBytes);
        return readFromDisk(group, from, end, room, ON_HEAP, false);
    }

    private LogRead readFromDisk(
            long group, long from, long end, int maxBytes, BufferPool pool, boolean once) {
        int room = maxBytes;
        while (true) {
            Payload target = pool.allocate(room);
            ByteBuffer bytes = target.bytes();
            ReadOutcome outcome = null;
            try {
                outcome =
                        once
                                ? store.readOnce(group, from, end, bytes)
                                : store.read(group, from, end, bytes);
            } finally {
                if (!(outcome instanceof ReadOutcome.Batches)) {
                    target.release();
                }
            }
            switch (outcome) {
                case ReadOutcome.Batches _ -> {
                    return new ReadResult.Batches(
                            split(fitted(target, bytes.position(), pool), bytes.position()));
                }
                case ReadOutcome.TooSmall tooSmall -> room = tooSmall.neededBytes();
                case ReadOutcome.BelowLowMark below -> {
                    return new LogRead.BelowLowMark(below.lowMark());
                }
                case ReadOutcome.EndOfLog _ -> {
                    return new ReadResult.Batches(List.of());
                }
                case ReadOutcome.Corrupt corrupt -> {
                    return new ReadResult.Damaged(corrupt.offset(), corrupt.end(), corrupt.what());
                }
            }
        }
    }

    /**
     * Copies a small result into a buffer of its size. A slow client would otherwise hold a large,
     * mostly empty buffer.
     */
    private static Payload fitted(Payload read, int length, BufferPool pool) {
        if (length > read.size() / 2) {
            return read;
        }
        try {
            Payload exact = pool.allocate(length);
            exact.bytes().put(read.bytes().limit(length));
            return exact;
        } finally {
            read.release();
        }
    }

    /** Splits a buffer into batches that share its memory; takes over its reference. */
    private static List<StoredBatch> split(Payload all, int length) {
        List<StoredBatch> batches = new ArrayList<>();
        ByteBuffer bytes = all.bytes();
        BatchView view = BatchView.of(bytes, 0);
        for (int at = 0; at < length; ) {
            view.wrap(bytes, at);
            all.retain();
            batches.add(
                    new StoredBatch(
                            view.baseOffset(),
                            view.lastOffset(),
                            view.isControl(),
                            view.maxTimestamp(),
                            all.slice(at, view.sizeBytes())));
            at += view.sizeBytes();
        }
        all.release();
        return batches;
    }

    /** The direct memory of the node. */
    public BufferPool buffers() {
        return buffers;
    }

    /** The heap for the state that replicas build from the records that they read. */
    public HeapAccount heap() {
        return heap;
    }
}
