package io.hadron.kafka.group.coordinator;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.CoordinatorLog;
import io.hadron.control.stream.JoinAnswer;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.TransactionClaim;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.kafka.api.KafkaErrors;
import io.hadron.proto.wire.Failure;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.server.common.TransactionVersion;
import org.jspecify.annotations.Nullable;

/**
 * One partition from its loading to its unloading. Carries the calls of the library's threads to
 * the shard, and the news of the shard back.
 */
final class Tenure implements CoordinatorLog.Owner {
    private static final long SHARD_SECONDS = 30;
    private static final int ABORTABLE_VERSION = 4;

    /** From this version on, TxnOffsetCommit adds the partition to its transaction. */
    private static final int ADDING_VERSION = 5;

    final TopicPartition place;
    final LiveKeys keys;
    private final StreamController partition;
    private final GroupCoordinator service;
    private final Runnable wake;

    /** Completes with true when the library serves the partition, or with false at an early end. */
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();

    private volatile PartitionWriter.@Nullable Listener listener;
    private volatile long inheritedEnd = Long.MAX_VALUE;
    private volatile long committedEnd;
    private volatile boolean over;
    private @Nullable CoordinatorLog log;

    /**
     * @param wake runs when the tenure can be loaded, and when it ends
     */
    Tenure(StreamController partition, GroupCoordinator service, LiveKeys keys, Runnable wake) {
        this.place = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition.place().index());
        this.partition = partition;
        this.service = service;
        this.keys = keys;
        this.wake = wake;
    }

    void open() {
        partition
                .shard()
                .execute(() -> {
                    log = CoordinatorLog.open(partition, this);
                    if (log == null) {
                        closed();
                    } else {
                        inheritedEnd = log.end();
                        wake.run();
                    }
                });
    }

    /** The fate of the inherited batches is known only when all are committed. */
    boolean isLoadable() {
        return !loaded.isDone() && committedEnd >= inheritedEnd;
    }

    boolean isActive() {
        return listener != null && !over;
    }

    boolean isOver() {
        return over;
    }

    long inheritedEnd() {
        return inheritedEnd;
    }

    int maxBatchBytes() {
        return partition.maxBatchBytes();
    }

    void activate(PartitionWriter.Listener commits) {
        listener = commits;
        loaded.complete(true);
        partition.shard().execute(() -> committed(committedEnd));
    }

    void awaitActive() {
        boolean _ = await(loaded);
    }

    CoordinatorLog.Page read(long from) {
        return await(
                onShard((open, page) ->
                        open.read(
                                from,
                                Reply.of(
                                        page::complete,
                                        failure ->
                                                page.completeExceptionally(
                                                        new KafkaStorageException(
                                                                failure.getMessage()))))));
    }

    /** Completes with the number of the producer's transaction. */
    CompletableFuture<Long> join(String transactionalId, ProducerEpoch producer, int version) {
        TransactionClaim claim = new TransactionClaim(transactionalId, version >= ADDING_VERSION);
        return onShard((open, joined) ->
                open.join(
                        claim,
                        producer,
                        new JoinAnswer() {
                            @Override
                            public void joined(long number) {
                                joined.complete(number);
                            }

                            @Override
                            public void refused(AppendRefusal reason, Failure failure) {
                                joined.completeExceptionally(
                                        errorOf(reason, version).exception(failure.getMessage()));
                            }
                        }));
    }

    /** Older clients know neither {@code CONCURRENT_TRANSACTIONS} here, nor abortable errors. */
    private static Errors errorOf(AppendRefusal reason, int version) {
        if (reason == AppendRefusal.TRANSACTION_ENDING && version < ADDING_VERSION) {
            return Errors.COORDINATOR_LOAD_IN_PROGRESS;
        }
        return reason == AppendRefusal.NOT_IN_TRANSACTION && version >= ABORTABLE_VERSION
                ? Errors.TRANSACTION_ABORTABLE
                : KafkaErrors.of(reason);
    }

    /** Returns the log's new end, without waiting for the commit. */
    long append(MemoryRecords records, long transaction) {
        // The library reuses its buffer.
        ByteBuffer copy = ByteBuffer.allocate(records.sizeInBytes()).put(records.buffer()).flip();
        return write(open -> open.append(copy, transaction));
    }

    long appendMarker(long producerId) {
        return write(open -> open.appendMarker(producerId));
    }

    private long write(ToLongFunction<CoordinatorLog> append) {
        CompletableFuture<Long> appended =
                onShard((open, end) -> end.complete(append.applyAsLong(open)));
        long end = await(appended);
        if (end == CoordinatorLog.REFUSED) {
            // If the transaction has ended since its join, the client's retry learns the reason.
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        return end;
    }

    private <T> CompletableFuture<T> onShard(
            BiConsumer<CoordinatorLog, CompletableFuture<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        partition
                .shard()
                .execute(() -> {
                    if (log == null || over) {
                        result.completeExceptionally(Errors.NOT_LEADER_OR_FOLLOWER.exception());
                    } else {
                        task.accept(log, result);
                    }
                });
        return result;
    }

    /** A wait without a result ends the tenure, since log and library may differ from then on. */
    <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(SHARD_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ApiException refusal ? refusal : new KafkaException(e);
        } catch (InterruptedException | TimeoutException e) {
            end();
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new NotLeaderOrFollowerException(partition.place() + " has not answered", e);
        }
    }

    /** Queues the close first, so that it precedes the opening of the next log. */
    void end() {
        partition
                .shard()
                .execute(() -> {
                    if (log != null) {
                        log.close();
                    }
                });
        closed();
    }

    @Override
    public void write(KafkaMarker marker, Runnable finished) {
        var _ =
                loaded.thenCompose(_ ->
                                over ? CompletableFuture.completedFuture(null) : complete(marker))
                        .whenComplete((_, _) -> finished.run());
    }

    private CompletableFuture<Void> complete(KafkaMarker marker) {
        return service.completeTransaction(
                place,
                marker.producer().id(),
                (short) marker.producer().epoch(),
                0,
                TransactionResult.forId(marker.commit()),
                TransactionVersion.TV_UNKNOWN);
    }

    @Override
    public void committed(long end) {
        committedEnd = end;
        PartitionWriter.Listener commits = listener;
        if (commits == null) {
            wake.run();
        } else if (!over) {
            try {
                commits.onHighWatermarkUpdated(place, end);
            } catch (NotCoordinatorException e) {
                end(); // the library has stopped
            }
        }
    }

    @Override
    public void closed() {
        over = true;
        loaded.complete(false);
        wake.run();
    }
}
