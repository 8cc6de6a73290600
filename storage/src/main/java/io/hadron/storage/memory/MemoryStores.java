package io.hadron.storage.memory;

import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;

/** New stores in memory, of node 1, for tests. */
public final class MemoryStores {
    private MemoryStores() {}

    /**
     * @param faults receives the cause when the store fails
     */
    public static MemoryStore fresh(MemoryDisk disk, Consumer<Throwable> faults) {
        StoreOpening opening =
                MemoryStore.open(
                        disk,
                        StorageConfig.at(Path.of("memory")),
                        OpenRequest.create(new UUID(1, 1), 1),
                        new UUID(2, 1),
                        fault -> faults.accept(fault.cause()),
                        new StoreObserver() {});
        return (MemoryStore) ((StoreOpening.Opened) opening).store();
    }
}
