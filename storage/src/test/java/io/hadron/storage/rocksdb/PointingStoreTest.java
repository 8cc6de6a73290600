package io.hadron.storage.rocksdb;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.journal.PayloadPolicy;
import org.junit.jupiter.api.Tag;

/** The same store, with all batches in payload files, of which there are many small ones. */
@Tag("slow")
class PointingStoreTest extends RocksStoreTest {
    @Override
    PayloadPolicy payloads(StorageConfig config) {
        return Fixture.pointing(64 << 10);
    }
}
