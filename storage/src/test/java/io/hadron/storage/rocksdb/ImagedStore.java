package io.hadron.storage.rocksdb;

import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StorageFault;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.StoreIdentityFile;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** A store with tiny files, and all that the tests of crash images know of its inside. */
public final class ImagedStore {
    public static final String JOURNAL_FOLDER = "payloads";

    /** Batches from this size on stay in payload files. */
    public static final int LARGE_BYTES = 3_000;

    private final Fixture fixture;
    private final boolean journal;
    private RocksStore store;

    /**
     * Prepares an opening.
     *
     * @param journal whether the node knows a feature level with the journal at its start
     */
    public ImagedStore(Path dir, SyncMode mode, boolean journal, Random random) {
        this.journal = journal;
        fixture = new Fixture(dir);
        StorageConfig usual = fixture.config;
        fixture.config =
                new StorageConfig(
                        dir,
                        mode,
                        Duration.ofMillis(2),
                        usual.memory(),
                        usual.limits(),
                        usual.space(),
                        true);
        int large = random.nextInt(8) == 0 ? Integer.MAX_VALUE : LARGE_BYTES;
        long fileBytes = random.nextBoolean() ? 64 << 10 : 128 << 10;
        long deadBytes = random.nextBoolean() ? 0 : 4 * fileBytes;
        fixture.payloads =
                new PayloadPolicy(0, large, fileBytes, 4, deadBytes, Duration.ofMillis(25));
    }

    public StoreOpening open(String boot, boolean create, StoreObserver observer) {
        OpenRequest request =
                create
                        ? OpenRequest.create(Fixture.CLUSTER, 1)
                        : OpenRequest.existing(Fixture.CLUSTER, 1);
        StoreOpening opening = fixture.opener(request, boot).open(fixture.faults::add, observer);
        if (opening instanceof StoreOpening.Opened) {
            store = Fixture.store(opening);
            if (journal) {
                raiseLevel().join();
            }
        }
        return opening;
    }

    public Path dir() {
        return fixture.config.dir();
    }

    public SyncMode mode() {
        return fixture.config.sync();
    }

    public List<StorageFault> faults() {
        return fixture.faults;
    }

    public CompletableFuture<Void> raiseLevel() {
        return store.useSealedJournal();
    }

    /** Whether builds without the journal refuse this store. */
    public boolean hasJournal() throws IOException {
        return StoreIdentityFile.read(new StorePaths(dir()).identity()).format() > 2;
    }

    public boolean hasSeals() throws IOException {
        return StoreIdentityFile.read(new StorePaths(dir()).identity()).format()
                > StoreIdentityFile.WITHOUT_SEALS;
    }

    public static boolean isJournal(String file) {
        return file.endsWith(".payload");
    }

    public static List<Path> payloadFiles(Path dir) throws IOException {
        return new Fixture(dir).payloadFiles();
    }

    public void testify() throws IOException {
        store.testify();
    }

    public void flush() throws Exception {
        store.checkpoint();
    }
}
