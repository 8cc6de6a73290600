package io.hadron.control.tier;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.session.Payload;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.tier.PackRef;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One pack, read from the log for its size and catalog, and again for its upload. So it needs no
 * disk space and little memory. It has the log's batches unchanged, except that rolled-back ones
 * are gaps. Thread-safe; blocks on the disk.
 */
public final class LogPack implements TierBucket.Content, AutoCloseable {
    /** The local log has failed its check. */
    public static final class DamagedLogException extends IOException {
        private static final long serialVersionUID = 1;
        private final long offset;

        private DamagedLogException(ReadOutcome.Corrupt found) {
            super(found.what());
            this.offset = found.offset();
        }

        public long offset() {
            return offset;
        }
    }

    /** The decided batches of a log from which a pack takes the first ones. */
    public record Source(Store store, long group, long from, long end, IntentTable.Drops drops) {}

    private final Source source;
    private final TierSettings.Sizes sizes;
    private final BufferPool buffers;
    private final PackBuilder.Built built;

    /** Checks the later readings, of which S3 needs up to three, for far less than SHA-256. */
    private final long crc;

    private @Nullable Reading reading;
    private boolean closed;

    /** Reads the log for the first time. */
    public LogPack(
            Source source,
            TierSettings.Sizes sizes,
            BufferPool buffers,
            Function<PackBuilder, PackBuilder.Built> finish)
            throws IOException {
        this.source = source;
        this.sizes = sizes;
        this.buffers = buffers;
        Reading first = new Reading();
        try {
            PackBuilder builder = new PackBuilder(sizes);
            while (!builder.isFull() && first.at < source.drops.end()) {
                first.nextBatch();
                builder.add(first.batch);
            }
            this.built = finish.apply(builder);
            this.crc = first.seen.getValue();
        } finally {
            first.release();
        }
    }

    public PackRef ref() {
        return built.ref();
    }

    @Override
    public long size() {
        return ref().file().size();
    }

    /** Ends the earlier reading, if any. */
    @Override
    public synchronized TierBucket.Parts open() {
        endReading();
        Reading next = new Reading();
        reading = closed ? null : next;
        return () -> nextPart(next);
    }

    private synchronized @Nullable ByteBuffer nextPart(Reading from) throws IOException {
        if (from != reading) {
            throw new IOException("the upload has ended");
        }
        return from.nextPart();
    }

    @Override
    public synchronized void close() {
        closed = true;
        endReading();
    }

    private void endReading() {
        if (reading != null) {
            reading.release();
            reading = null;
        }
    }

    private final class Reading {
        private final CRC32C seen = new CRC32C();
        private final BatchView view = new BatchView();

        /**
         * Parts are copies, since the bucket may still use one when the memory of its batch is
         * freed.
         */
        private final ByteBuffer part =
                ByteBuffer.allocate(Math.min(sizes.pieceBytes(), 256 << 10));

        private @Nullable Payload memory;
        private ByteBuffer batches = ByteBuffer.allocate(0);
        private ByteBuffer batch = batches;
        private long at = source.from;
        private boolean ended;

        @Nullable ByteBuffer nextPart() throws IOException {
            part.clear();
            while (part.hasRemaining() && (batch.hasRemaining() || at < ref().end())) {
                if (!batch.hasRemaining()) {
                    nextBatch();
                }
                int count = Math.min(part.remaining(), batch.remaining());
                part.put(batch.slice(batch.position(), count));
                batch.position(batch.position() + count);
            }
            if (part.position() > 0) {
                return part.flip();
            }
            if (ended) {
                return null;
            }
            if (seen.getValue() != crc) {
                throw new IOException("the local log has changed during the upload");
            }
            ended = true;
            return built.tail();
        }

        void nextBatch() throws IOException {
            try {
                if (!batches.hasRemaining()) {
                    fill(sizes.pieceBytes());
                }
                view.wrap(batches, batches.position());
                batches.position(view.position() + view.sizeBytes());
                batch = uploadedForm();
                seen.update(batch.duplicate());
                at = view.nextOffset();
            } catch (IllegalArgumentException
                    | StoreClosedException
                    | OutOfBuffersException
                    | OutOfMemoryError e) {
                throw new IOException(
                        "cannot read the local log at offset " + at + ": " + e.getMessage(), e);
            }
        }

        private ByteBuffer uploadedForm() {
            if (view.baseOffset() < at) {
                // The gaps of replicas may have different bounds.
                return GapBatch.cut(view, at, Long.MAX_VALUE);
            }
            return source.drops.contains().test(at)
                    ? GapBatch.of(at, view.nextOffset(), view.leaderEpoch(), view.maxTimestamp())
                    : batches.slice(view.position(), view.sizeBytes());
        }

        private void fill(int room) throws IOException {
            release();
            memory = buffers.allocate(room);
            batches = memory.bytes();
            ReadOutcome outcome = source.store.read(source.group, at, source.end, batches);
            batches.flip();
            switch (outcome) {
                case ReadOutcome.Batches _ -> {}
                case ReadOutcome.TooSmall small -> fill(small.neededBytes());
                case ReadOutcome.Corrupt corrupt -> throw new DamagedLogException(corrupt);
                case ReadOutcome.BelowLowMark _, ReadOutcome.EndOfLog _ ->
                        throw new IOException("the local log has no batch at offset " + at);
            }
        }

        void release() {
            if (memory != null) {
                memory.release();
                memory = null;
            }
        }
    }
}
