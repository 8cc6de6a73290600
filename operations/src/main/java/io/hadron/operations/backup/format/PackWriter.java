package io.hadron.operations.backup.format;

import io.hadron.objectstore.ObjectStore;
import io.hadron.objectstore.StoreSettingsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Streams one pack to the store. Only its index stays in memory. */
final class PackWriter implements AutoCloseable {
    private static final int PIECE_BYTES = 1 << 20;

    private final String name;
    private final ObjectStore.Upload file;
    private final MessageDigest digest = Sha256.digest();
    private final List<Piece> pieces = new ArrayList<>();
    private @Nullable PartitionKey open;
    private long base;
    private long end;
    private long pieceStart;
    private long size;

    PackWriter(ObjectStore store, String name) {
        this.name = name;
        this.file = StoreCalls.get(() -> store.create(name));
    }

    /** Leaves room in the index for the open piece and the contents. */
    boolean isFull(long packBytes) {
        return size >= packBytes || pieces.size() >= Pack.MAX_PIECES - 2;
    }

    /** Adds a batch. A batch that continues the open piece joins it. */
    void add(PartitionKey key, long from, long to, ByteBuffer bytes) {
        Fields.require(bytes.remaining() <= Piece.MAX_BYTES, "a batch is too large for a pack");
        if (!key.equals(open)
                || key.stream() == Piece.ATTACHED
                || from != end
                || size - pieceStart + bytes.remaining() > PIECE_BYTES) {
            endPiece();
            open = key;
            base = from;
        }
        end = to;
        size += bytes.remaining();
        digest.update(bytes.duplicate());
        StoreCalls.run(() -> file.write(bytes.duplicate()));
    }

    private void endPiece() {
        if (open != null) {
            pieces.add(
                    new Piece(
                            open.stream(),
                            open.partition(),
                            base,
                            end,
                            new Piece.Place(
                                    pieceStart,
                                    (int) (size - pieceStart),
                                    HexFormat.of().formatHex(digest.digest()))));
            pieceStart = size;
            open = null;
        }
    }

    /** Writes the index, and makes the file durable. */
    Pack finish() {
        try (file) {
            endPiece();
            ByteBuffer index = ByteBuffer.allocate(pieces.size() * Piece.ENTRY_BYTES);
            pieces.forEach(piece -> piece.write(index));
            Pack pack =
                    new Pack(name, size + index.capacity(), pieces.size(), Sha256.of(index.flip()));
            file.write(index);
            file.commit();
            return pack;
        } catch (IOException | StoreSettingsException e) {
            throw StoreCalls.failure(e);
        }
    }

    @Override
    public void close() {
        StoreCalls.run(file::close);
    }
}
