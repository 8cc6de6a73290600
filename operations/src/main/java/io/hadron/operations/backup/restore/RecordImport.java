package io.hadron.operations.backup.restore;

import io.hadron.client.HadronClient;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.copy.Importer;
import io.hadron.client.internal.copy.SourceStream;
import io.hadron.core.model.Dedupe;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.LostRanges;
import io.hadron.operations.backup.format.PartitionKey;
import io.hadron.operations.backup.format.PointReader;
import io.hadron.operations.backup.format.SavedPartition;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.format.StoreCalls;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.batch.IdGaps;
import io.hadron.proto.batch.Lineage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the records of a point to the mirrors, from their present ends on. All partitions share one
 * window.
 */
final class RecordImport {
    private static final long WINDOW_BYTES = 16 << 20;
    private static final int WINDOW_REQUESTS = 512;
    private static final int MOST_UNPACKED_BYTES = 256 << 20;

    /** A node refuses more than 256 requests for metadata, of all clients together. */
    private static final int LOOKUPS_AT_ONCE = 16;

    /** A small slice would keep the whole range alive that was read with it. */
    private static final int COPIED_BYTES = 256 << 10;

    private record Sent(CompletableFuture<Long> answer, long bytes, LongConsumer then) {}

    private static final class Partition {
        final String name;
        final String stream;
        final Importer importer;
        final SavedPartition saved;
        final Dedupe.@Nullable IdKind ids;

        /** Holds the lineage of a dense stream; null for a spaced one. */
        final @Nullable Continuity proof;

        /** The ranges that damage has taken, and that are still to be passed. */
        final NavigableMap<Long, Long> lost = new TreeMap<>();

        long sentEnd;
        long storedEnd;

        Partition(String name, Importer importer, SavedPartition saved, Mirror mirror) {
            this.ids = mirror.ids();
            this.proof = mirror.dense() ? saved.continuity() : null;
            this.name = name;
            this.stream = mirror.name();
            this.importer = importer;
            this.saved = saved;
        }
    }

    private final Map<PartitionKey, Partition> partitions = new LinkedHashMap<>();
    private final Deque<Sent> window = new ArrayDeque<>();
    private final LongConsumer done;
    private final UploadPace pace;
    private long windowBytes;

    RecordImport(HadronClient client, List<Mirror> mirrors, UploadPace pace, LongConsumer done) {
        this.pace = pace;
        this.done = done;
        var copies = ClientTools.of(client.admin()).copies();
        for (Mirror mirror : mirrors) {
            // The client may remember a deleted stream of this name.
            await(new Sent(copies.stream(mirror.name()).thenApply(SourceStream::id), 0, _ -> {}));
            if (window.size() >= LOOKUPS_AT_ONCE) {
                awaitOldest();
            }
            SavedStream saved = mirror.saved();
            for (int index = 0; saved != null && index < saved.partitions().size(); index++) {
                partitions.put(
                        new PartitionKey(saved.id(), index),
                        new Partition(
                                mirror.name() + "/" + index,
                                copies.importer(mirror.name(), mirror.id(), index),
                                saved.partitions().get(index),
                                mirror));
            }
        }
    }

    void run(PointReader point, LostRanges lost) {
        drain();
        partitions.forEach((key, partition) -> partition.lost.putAll(lost.of(key)));
        for (Partition partition : partitions.values()) {
            await(
                    new Sent(
                            partition.importer.end(),
                            0,
                            end -> {
                                partition.sentEnd = end;
                                partition.storedEnd = end;
                            }));
        }
        drain();
        try (BatchCodec codec = new BatchCodec()) {
            BatchReader records = new BatchReader(codec, MOST_UNPACKED_BYTES);
            point.read(
                    key ->
                            partitions.containsKey(key)
                                    ? partitions.get(key).sentEnd
                                    : Long.MAX_VALUE,
                    (key, batches) -> add(key, batches, records),
                    done);
        }
        for (Partition partition : partitions.values()) {
            passLosses(partition, Long.MAX_VALUE);
            leadIn(partition, partition.saved.first());
        }
        drain();
        for (Partition partition : partitions.values()) {
            if (partition.storedEnd != partition.saved.end()) {
                throw OperationFailure.failed(
                        partition.name
                                + " ends at "
                                + partition.storedEnd
                                + ", but the point ends at "
                                + partition.saved.end(),
                        "delete the stream, and restore it again");
            }
        }
        pace.finish();
    }

    private void add(PartitionKey key, ByteBuffer all, BatchReader records) {
        Partition partition = Objects.requireNonNull(partitions.get(key));
        passLosses(partition, BatchView.of(all, 0).baseOffset());
        ByteBuffer batches = partition.ids == null ? all : sendDeletedIds(partition, all, records);
        if (!batches.hasRemaining()) {
            return;
        }
        leadIn(partition, Math.min(partition.saved.first(), BatchView.of(batches, 0).baseOffset()));
        send(
                partition,
                batches.remaining() < COPIED_BYTES
                        ? ByteBuffer.allocate(batches.remaining()).put(batches).flip()
                        : batches);
    }

    /**
     * Sends only the ids of the records that retention had deleted before the point. Returns the
     * other batches.
     */
    private ByteBuffer sendDeletedIds(
            Partition partition, ByteBuffer batches, BatchReader records) {
        IdGaps ids = new IdGaps(records, partition.ids == Dedupe.IdKind.INTEGER);
        BatchView batch = new BatchView();
        int at = 0;
        for (;
                at < batches.limit()
                        && batch.wrap(batches, at).nextOffset() <= partition.saved.first();
                at += batch.sizeBytes()) {
            sendNew(partition, ids.inPlaceOf(batch));
        }
        return batches.slice(at, batches.limit() - at);
    }

    /** Fills the offsets that retention had deleted before the point. */
    private void leadIn(Partition partition, long first) {
        if (partition.sentEnd < first) {
            sendNew(
                    partition,
                    CopiedBatches.leadIn(
                            first,
                            partition.saved.commonMark(),
                            partition.saved.continuity().origins()));
        }
    }

    /** Fills the lost ranges that begin below the offset. */
    private void passLosses(Partition partition, long below) {
        while (!partition.lost.isEmpty() && partition.lost.firstKey() < below) {
            Map.Entry<Long, Long> range = partition.lost.pollFirstEntry();
            leadIn(partition, Math.min(partition.saved.first(), range.getKey()));
            sendNew(
                    partition,
                    CopiedBatches.loss(
                            range.getKey(),
                            range.getValue(),
                            partition.saved.commonMark(),
                            partition.saved.continuity().origins()));
        }
    }

    /** An interrupted restore may have stored the first of these batches. */
    private void sendNew(Partition partition, List<ByteBuffer> batches) {
        for (ByteBuffer batch : batches) {
            if (BatchView.of(batch, 0).baseOffset() >= partition.sentEnd) {
                send(partition, batch);
            }
        }
    }

    private void send(Partition partition, ByteBuffer batches) {
        BatchView batch = new BatchView();
        for (int at = 0; at < batches.limit(); at += batch.sizeBytes()) {
            partition.sentEnd = batch.wrap(batches, at).nextOffset();
        }
        long from = BatchView.of(batches, 0).baseOffset();
        Lineage lineage =
                partition.proof == null ? null : partition.proof.lineage(from, partition.sentEnd);
        await(
                new Sent(
                        partition.importer.append(List.of(batches), lineage),
                        batches.limit(),
                        end -> partition.storedEnd = end));
        pace.sent(partition.stream, batches.limit(), this::drain);
    }

    private void await(Sent request) {
        window.add(request);
        windowBytes += request.bytes();
        while (windowBytes > WINDOW_BYTES || window.size() > WINDOW_REQUESTS) {
            awaitOldest();
        }
    }

    private void drain() {
        while (!window.isEmpty()) {
            awaitOldest();
        }
    }

    private void awaitOldest() {
        Sent oldest = window.remove();
        oldest.then().accept(StoreCalls.await(oldest.answer()));
        windowBytes -= oldest.bytes();
        done.accept(oldest.bytes());
    }
}
