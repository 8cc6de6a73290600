package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.PayloadPolicy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The same, with all batches in payload files. */
@Tag("slow")
class PointingRetentionTest extends RetentionTest {
    @Override
    PayloadPolicy payloads() {
        return Fixture.pointing(4 << 20);
    }

    @Override
    long held(RocksStore store) throws Exception {
        long held = 0;
        List<Path> all;
        try (Stream<Path> files = Files.list(dir.resolve("data/payloads"))) {
            all = files.toList();
        }
        for (Path file : all) {
            try {
                held += Files.size(file);
            } catch (NoSuchFileException e) {
                held += 0; // it was dropped since it was listed
            }
        }
        return held;
    }
}
