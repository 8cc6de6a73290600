package io.hadron.control.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.control.session.HeapPayload;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.tier.PackList;
import io.hadron.core.tier.TierSettings;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.memory.MemoryDisk;
import io.hadron.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LogPackTest {
    private static final long GROUP = 1;

    private final MemoryStore store = openStore();

    @Test
    void aLogThatChangesBetweenTwoReadingsNeverBecomesAWholeFile() throws IOException {
        write(new StoreOp.Append(GROUP, 0, 0, PackRig.batch(1, 0)));
        try (var pack =
                new LogPack(
                        new LogPack.Source(
                                store, GROUP, 0, 1, new IntentTable.Drops(1, _ -> false)),
                        TierSettings.Sizes.DEFAULT,
                        bytes -> new HeapPayload(ByteBuffer.allocate(bytes)),
                        builder -> builder.finish(1, 1, PackList.EMPTY, 0, new byte[0]))) {
            assertThat(sizeOf(pack.open())).isEqualTo(pack.size());

            // The batch's own checksum does not cover its epoch.
            write(new StoreOp.TruncateSuffix(GROUP, 0));
            write(
                    new StoreOp.Append(
                            GROUP,
                            0,
                            0,
                            PackRig.batch(1, 0).putInt(RecordBatchLayout.LEADER_EPOCH, 9)));
            assertThatThrownBy(() -> sizeOf(pack.open())).hasMessageContaining("has changed");
        }
    }

    private static long sizeOf(TierBucket.Parts parts) throws IOException {
        long size = 0;
        for (ByteBuffer part = parts.next(); part != null; part = parts.next()) {
            size += part.remaining();
        }
        return size;
    }

    private void write(StoreOp op) {
        store.submit(new StoreWrite(List.of(op), () -> {}));
        store.runPending();
    }

    private static MemoryStore openStore() {
        StoreOpening opening =
                MemoryStore.open(
                        new MemoryDisk(),
                        StorageConfig.at(Path.of("memory")),
                        OpenRequest.create(new UUID(1, 1), 1),
                        new UUID(2, 2),
                        fault -> {
                            throw new AssertionError(fault.toString());
                        },
                        new StoreObserver() {});
        return (MemoryStore) ((StoreOpening.Opened) opening).store();
    }
}
