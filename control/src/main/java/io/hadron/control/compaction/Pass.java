package io.hadron.control.compaction;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.RecordAudience;
import io.hadron.control.stream.StoredTables;
import io.hadron.core.compaction.CleanPart;
import io.hadron.core.compaction.KeyMap;
import io.hadron.core.compaction.PassPlan;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchProblem;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchThinner;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.RecordView;
import io.hadron.storage.SpaceState;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * One pass over one replica. It maps the keys of the uncleaned part, and then sweeps the log from
 * its low mark. Steps run on the cleaner's thread and writes on the shard, never both at once.
 */
final class Pass {
    /**
     * Thinning holds several copies of a batch. A larger batch fails its pass, and does not end the
     * node.
     */
    private static final int HEAP_SHARE = 8;

    private final Cleaner cleaner;
    private final Cleaner.Replica replica;
    private final ReplicaLog log;
    private final Store store;
    private final Payload memory;
    private final NewestOffsets newest;
    private final RecordAudience readers;
    private final LogScan scan;
    private final int mostBatchBytes;
    private PassPlan plan;
    private CleanPart cleaned = CleanPart.NONE;
    private boolean omitted;

    Pass(Cleaner cleaner, Cleaner.Replica replica, PassPlan plan) {
        this.cleaner = cleaner;
        this.replica = replica;
        this.plan = plan;
        this.log = replica.partition.log();
        this.store = log.shard().store();
        this.readers = RecordAudience.ofReaders(replica.partition);
        this.mostBatchBytes = Math.clamp(log.sizes().heapBytes() / HEAP_SHARE, 1, 1 << 30);
        int mapBytes = KeyMap.bytesFor(plan.end() - plan.mapFrom(), cleaner.sizes().mapBytes());
        int stepBytes = cleaner.sizes().stepBytes();
        this.memory = cleaner.memory().allocate(mapBytes);
        this.newest = new NewestOffsets(memory.bytes());
        // Compressed records are unpacked into the kind of memory that holds their batch, and only
        // the heap frees that promptly.
        this.scan =
                new LogScan(
                        store,
                        log.group(),
                        ByteBuffer.allocate(stepBytes),
                        mostBatchBytes,
                        cleaner::read);
    }

    void start() {
        scan.seek(plan.mapFrom());
        next(this::map);
    }

    private void next(Consumer<BatchCodec> step) {
        cleaner.thread()
                .execute(() -> {
                    if (replica.compaction.isClosed()) {
                        end(() -> {});
                        return;
                    }
                    try (BatchCodec codec = new BatchCodec()) {
                        step.accept(codec);
                    } catch (StoreClosedException e) {
                        memory.release(); // the node is stopping
                    } catch (LogScan.DamageException e) {
                        end(() -> {
                            cleaner.failed(replica, e);
                            log.damaged(
                                    new ReadResult.Damaged(
                                            e.offset, "compaction cannot read the batch"));
                        });
                    } catch (RuntimeException | OutOfMemoryError | LinkageError e) {
                        end(() -> cleaner.failed(replica, withAdvice(e)));
                    }
                });
    }

    private Throwable withAdvice(Throwable failure) {
        if (failure instanceof BatchFormatException e
                && e.problem() == BatchProblem.UNCOMPRESSED_TOO_LARGE) {
            return new IllegalStateException(
                    "a batch decompresses to more than the "
                            + mostBatchBytes
                            + " bytes that this heap allows; raise HADRON_HEAP",
                    e);
        }
        return failure;
    }

    private StoredTables tables() {
        return new StoredTables(StoredState.onDisk(store, log.group()));
    }

    private void map(BatchCodec codec) {
        BatchReader reader = new BatchReader(codec, mostBatchBytes);
        StoredTables tables = tables();
        for (BatchView batch : scan.step(plan.end())) {
            if (batch.isControl() || tables.isDropped(batch)) {
                continue;
            }
            reader.open(batch, plan.mapFrom(), plan.end());
            while (reader.next()) {
                RecordView record = reader.record();
                // A record for one addressee must not replace the value that all others see.
                if (record.hasKey() && readers.takes(batch, record) && !newest.add(record)) {
                    startSweep(record.offset());
                    return;
                }
            }
        }
        if (scan.next() < plan.end()) {
            next(this::map);
        } else {
            startSweep(plan.end());
        }
    }

    private void startSweep(long end) {
        cleaned = CleanPart.empty(plan.lowMark(), end, end < plan.end());
        plan = new PassPlan(plan.lowMark(), plan.mapFrom(), end, plan.purgeEnd());
        scan.seek(plan.lowMark());
        next(this::sweep);
    }

    private void sweep(BatchCodec codec) {
        List<BatchView> batches = scan.step(plan.end());
        if (batches.isEmpty()) {
            finish();
            return;
        }
        Replacements result =
                new Replacements(scan.from(), store.health().space() == SpaceState.FULL);
        Sweep sweep =
                new Sweep(plan, newest, tables(), new BatchThinner(codec, mostBatchBytes), result);
        sweep.over(batches);
        checkSizes(batches, result.batches());
        omitted |= result.hasOmitted();
        cleaned = sweep.after(cleaned);
        if (result.batches().isEmpty()) {
            next(this::sweep);
            return;
        }
        long freed = batches.stream().mapToLong(BatchView::sizeBytes).sum() - result.bytes();
        long[] purged = sweep.purged();
        log.shard().execute(() -> write(result.batches(), freed, purged));
    }

    /**
     * A producer may have compressed its batch better than this node does. Readers refuse a batch
     * above the limit.
     */
    private void checkSizes(List<BatchView> before, List<ByteBuffer> after) {
        int most =
                before.stream()
                        .mapToInt(BatchView::sizeBytes)
                        .reduce(replica.partition.maxBatchBytes(), Math::max);
        for (ByteBuffer batch : after) {
            if (batch.limit() > most) {
                throw new IllegalStateException(
                        "the thinned " + BatchView.of(batch, 0) + " exceeds limits.maxBatch");
            }
        }
    }

    private void write(List<ByteBuffer> batches, long freed, long[] purged) {
        if (!replica.compaction.allows(plan)) {
            end(() -> {});
            return;
        }
        replica.compaction.removing(purged);
        if (log.cleaning().replace(batches, () -> next(this::sweep))) {
            cleaner.freed(freed);
        } else {
            scan.seek(log.lowMark());
            cleaned = CleanPart.empty(log.lowMark(), cleaned.end(), cleaned.cutShort());
            next(this::sweep);
        }
    }

    private void finish() {
        if (omitted) {
            throw new IllegalStateException("the disk is too full to write thinned batches");
        }
        end(() -> {
            log.cleaning().endPass(scan.next(), cleaned.bytes());
            replica.compaction.finished(cleaned);
            cleaner.finished(replica);
        });
    }

    private void end(Runnable onShard) {
        memory.release();
        cleaner.ended(replica, onShard);
    }
}
