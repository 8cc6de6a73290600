package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.PayloadPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Moves batches to the present payload file, so that their old file can be deleted. The writer
 * skips batches that have changed in the meantime.
 */
final class Relocation extends InternalWrite {
    private final List<MovedBatch> batches;

    /**
     * A batch to move.
     *
     * @param key key of the batch in the database
     * @param from expected place of the batch; null = in the database
     * @param payload the whole batch
     */
    record MovedBatch(long group, byte[] key, @Nullable PayloadPointer from, ByteBuffer payload) {
        long last() {
            return ByteBuffer.wrap(key).getLong(Keys.GROUP_BYTES);
        }
    }

    Relocation(List<MovedBatch> batches) {
        this.batches = batches;
    }

    List<MovedBatch> batches() {
        return batches;
    }

    @Override
    void addTo(BatchAssembler assembler) throws RocksDBException, IOException {
        assembler.add(this);
    }
}
