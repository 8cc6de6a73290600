package io.hadron.operations.backup.format;

import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.batch.BatchView;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Writes one point: an open mark, the packs, and the manifest. The mark goes last. So packs with
 * neither a mark nor a manifest prove that a manifest was lost. One thread uses a writer, and holds
 * the store's lock.
 */
public final class PointWriter implements AutoCloseable {
    private static final long PACK_BYTES = 64 << 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The offsets that the chain has of a partition, without a hole. */
    private record Span(long from, long to) {
        Span then(Span next) {
            return next.from > to ? next : new Span(Math.min(from, next.from), next.to);
        }
    }

    private final ObjectStore store;
    private final Manifest.Lineage lineage;
    private final long packBytes;
    private final String run = HexFormat.of().toHexDigits(RANDOM.nextLong(), 12);
    private final Map<PartitionKey, Span> spans = new HashMap<>();
    private final List<Future<Pack>> packs = new ArrayList<>();
    private final ExecutorService syncing =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("hadron-backup-write").factory());
    private @Nullable PackWriter pack;
    private @Nullable PackWriter finishing;
    private boolean keepFiles;
    private int attachments;

    /**
     * Begins a point.
     *
     * @param number {@link Catalog#nextPoint}
     * @param parent the point before; null begins a chain
     */
    public PointWriter(
            ObjectStore store, String cluster, long number, @Nullable SavedPoint parent) {
        this(store, cluster, number, parent, PACK_BYTES);
    }

    PointWriter(
            ObjectStore store,
            String cluster,
            long number,
            @Nullable SavedPoint parent,
            long packBytes) {
        this.store = store;
        this.packBytes = packBytes;
        if (parent == null) {
            lineage = new Manifest.Lineage(cluster, number, number, "");
        } else {
            Manifest before = parent.manifest();
            Fields.require(
                    before.point() + 1 == number && before.cluster().equals(cluster),
                    "the parent is not the point before");
            lineage =
                    new Manifest.Lineage(
                            cluster, before.lineage().chain(), number, before.sha256());
            for (SavedStream stream : parent.contents().streams()) {
                for (int index = 0; index < stream.partitions().size(); index++) {
                    SavedPartition saved = stream.partitions().get(index);
                    spans.put(
                            new PartitionKey(stream.id(), index),
                            new Span(saved.first(), saved.end()));
                }
            }
        }
        put(FileName.open(lineage.chain(), number, run), new byte[0]);
    }

    /**
     * Adds the whole batches between the buffer's position and limit. They replace all that the
     * chain has of the partition from their first offset on. The buffer is neither kept nor moved.
     */
    public void add(long stream, int partition, ByteBuffer batches) {
        PartitionKey key = new PartitionKey(stream, partition);
        BatchView batch = new BatchView();
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            batch.wrap(batches, at);
            if (pack().isFull(packBytes)) {
                finishPack();
            }
            pack().add(
                            key,
                            batch.baseOffset(),
                            batch.nextOffset(),
                            batches.slice(at, batch.sizeBytes()));
            spans.merge(key, new Span(batch.baseOffset(), batch.nextOffset()), Span::then);
        }
    }

    /** Begins an attachment, which needs format 2. */
    public AttachmentWriter attach(Attachment.Subject subject) {
        return new AttachmentWriter(this, subject, attachments++);
    }

    void addChunk(int attachment, long index, ByteBuffer stored) {
        if (pack().isFull(packBytes)) {
            finishPack();
        }
        pack().add(new PartitionKey(Piece.ATTACHED, attachment), index, index + 1, stored);
    }

    /**
     * Completes the point. Its time is cut to milliseconds.
     *
     * @throws IllegalStateException if the chain lacks offsets that the contents promise
     */
    public Manifest commit(Instant time, Contents contents, Coverage coverage) {
        Fields.require(attachments == 0 || coverage.format() > 1, "format 1 has no attachments");
        contents.streams().forEach(this::checkComplete);
        String name = FileName.manifest(lineage.chain(), lineage.point());
        ByteBuffer encoded = ByteBuffer.wrap(ContentsCodec.encode(contents));
        // A point that cannot be read must fail today, not on the day of the restore.
        var _ = ContentsCodec.decode(name, encoded);
        pack().add(new PartitionKey(Piece.CONTENTS, 0), 0, 0, encoded);
        finishPack();
        byte[] bytes =
                ManifestCodec.encode(
                        lineage,
                        time.truncatedTo(ChronoUnit.MILLIS),
                        (int)
                                contents.streams().stream()
                                        .filter(stream -> !stream.isOwned())
                                        .count(),
                        packs.stream().map(StoreCalls::await).toList(),
                        coverage);
        Fields.require(bytes.length <= ManifestCodec.MAX_BYTES, "the manifest is too large");
        Manifest manifest = ManifestCodec.decode(name, ByteBuffer.wrap(bytes));
        // A run that has taken the lock meanwhile has removed these packs.
        StoreCalls.run(store::lock);
        // Some services give a lost lock back. The open mark is gone in that case too.
        StoreCalls.run(() ->
                store.read(FileName.open(lineage.chain(), lineage.point(), run), 0, 1).close());
        // A write that fails may still have stored the manifest.
        keepFiles = true;
        put(name, bytes);
        delete(FileName.open(lineage.chain(), lineage.point(), run));
        return manifest;
    }

    private void checkComplete(SavedStream stream) {
        for (int index = 0; index < stream.partitions().size(); index++) {
            SavedPartition saved = stream.partitions().get(index);
            Span span = spans.get(new PartitionKey(stream.id(), index));
            if (saved.first() < saved.end()
                    && (span == null || span.from() > saved.first() || span.to() < saved.end())) {
                throw new IllegalStateException(
                        "partition "
                                + index
                                + " of "
                                + stream.name()
                                + " is "
                                + saved
                                + ", but the chain has "
                                + span);
            }
        }
    }

    private PackWriter pack() {
        if (pack == null) {
            if (packs.size() == ManifestCodec.MAX_PACKS) {
                throw OperationFailure.failed(
                        "a point has at most " + Figures.count(packs.size()) + " packs",
                        "save the streams to several destinations with --stream");
            }
            pack = new PackWriter(store, packName(packs.size()));
        }
        return pack;
    }

    private String packName(int index) {
        return FileName.pack(lineage.chain(), lineage.point(), run, index);
    }

    /** One pack is synced while the next one fills. */
    private void finishPack() {
        if (!packs.isEmpty()) {
            var _ = StoreCalls.await(packs.getLast());
        }
        finishing = pack();
        packs.add(syncing.submit(finishing::finish));
        pack = null;
    }

    private void put(String name, byte[] bytes) {
        StoreCalls.run(() -> store.put(name, bytes));
    }

    private void delete(String name) {
        StoreCalls.run(() -> store.delete(name));
    }

    /** Removes the files of a point that was not committed. */
    @Override
    public void close() {
        // An upload may take minutes.
        syncing.shutdownNow();
        syncing.close();
        if (finishing != null) {
            finishing.close();
        }
        if (pack != null) {
            pack.close();
            pack = null;
        }
        if (!keepFiles) {
            for (int index = 0; index < packs.size(); index++) {
                delete(packName(index));
            }
            delete(FileName.open(lineage.chain(), lineage.point(), run));
        }
    }
}
