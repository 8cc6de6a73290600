package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Batches;
import io.hadron.storage.LogBounds;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several threads find the bounds of the logs when a store opens. */
class ManyLogsTest {
    private static final int LOGS = 1_050;

    @TempDir Path dir;

    @Test
    void eachLogHasItsOwnBoundsAfterOpening() throws Exception {
        Fixture fixture = new Fixture(dir);
        Random random = new Random(1);
        List<LogBounds> before;
        try (Store store = fixture.create()) {
            for (int group = 1; group <= LOGS; group += 50) {
                List<StoreOp> ops = new ArrayList<>();
                for (int each = group; each < group + 50; each++) {
                    ops.add(Batches.append(each, 0, 1, 100, random));
                    ops.add(Batches.append(each, 1, 1 + each % 7, 500 + each, random));
                    if (each % 3 == 0) {
                        ops.add(new StoreOp.TrimPrefix(each, 1));
                    } else if (each % 11 == 0) {
                        ops.add(new StoreOp.TrimPrefix(each, 100 + each));
                    }
                }
                fixture.write(store, ops.toArray(StoreOp[]::new));
            }
            // The seek for the end of a log without batches arrives in its neighbour.
            fixture.write(store, new StoreOp.TruncateSuffix(500, 0));
            before = bounds(store);
        }
        assertThat(before).doesNotHaveDuplicates();
        try (Store store = Fixture.store(fixture.reopen())) {
            assertThat(bounds(store)).isEqualTo(before);
        }
        assertThat(fixture.faults).isEmpty();
    }

    private static List<LogBounds> bounds(Store store) {
        return LongStream.rangeClosed(1, LOGS).mapToObj(store::bounds).toList();
    }
}
