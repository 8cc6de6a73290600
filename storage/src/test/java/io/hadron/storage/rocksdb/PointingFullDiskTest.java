package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.PayloadPolicy;
import org.junit.jupiter.api.Tag;

/** The same, with all batches in payload files. */
@Tag("slow")
class PointingFullDiskTest extends FullDiskTest {
    @Override
    PayloadPolicy payloads() {
        return Fixture.pointing(4 << 20);
    }
}
