package io.hadron.storage.rocksdb;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.journal.PayloadPolicy;
import org.junit.jupiter.api.Tag;

/** The same store below the journal's feature level, with batches of both kinds. */
@Tag("slow")
class OldFormatStoreTest extends RocksStoreTest {
    @Override
    boolean journal() {
        return false;
    }

    @Override
    PayloadPolicy payloads(StorageConfig config) {
        return new PayloadPolicy(0, 900, 64 << 10);
    }
}
