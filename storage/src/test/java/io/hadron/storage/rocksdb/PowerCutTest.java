package io.hadron.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.fixtures.disk.DiskAssumptions;
import io.hadron.fixtures.disk.LoopDisk;
import io.hadron.fixtures.os.Commands;
import io.hadron.storage.DurableFile;
import io.hadron.storage.MetadataChange;
import io.hadron.storage.MetadataImage;
import io.hadron.storage.MetadataStoreException;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.BootId;
import java.io.BufferedReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The end of a write-ahead log is half on the disk when the power goes. */
@Tag("slow")
class PowerCutTest {
    private static final int TAIL = 64 << 10;

    @TempDir Path dir;

    private LoopDisk disk;
    private String syncRange;

    @BeforeEach
    void mount() throws Exception {
        assumeTrue(Commands.exists("gcc"), "no gcc here: power cuts are not tested");
        syncRange = dir.resolve("sync-range").toString();
        Commands.run("gcc", "-o", syncRange, "src/test/resources/sync-range.c");
        disk = DiskAssumptions.loopDisk(dir, 256L << 20);
    }

    @AfterEach
    void unmount() throws Exception {
        if (disk != null) {
            disk.close();
        }
    }

    /**
     * With {@code ALWAYS} the last write waits for its sync, and nobody was told of it.
     *
     * @param boot whether the machine has another boot id after it: a disk can also be taken away
     */
    @ParameterizedTest
    @CsvSource({"ALWAYS, false, false", "OS, true, false", "OS, false, true"})
    void whatWasNotForcedToTheDiskIsNoDamage(SyncMode mode, boolean boot, boolean journal)
            throws Exception {
        Fixture fixture = new Fixture(disk.root().resolve("data"));
        fixture.config = fixture.config.withSync(mode);
        Path flag = dir.resolve("fail-now");
        Map<String, String> environment =
                new HashMap<>(journal ? Map.of() : ChildProcess.WITHOUT_JOURNAL);
        fixture.journal = journal;
        environment.putAll(DiskAssumptions.syncFault(flag).environment());
        Process child =
                ChildProcess.start(
                        dir,
                        environment,
                        "unsynced",
                        fixture.config.dir().toString(),
                        mode.name(),
                        flag.toString());
        try (BufferedReader lines = child.inputReader(UTF_8)) {
            assertThat(lines.lines()).as(() -> ChildProcess.stderr(dir)).contains("synced 20");
        }
        assertThat(child.waitFor()).isEqualTo(70);
        cutWithTornTail(fixture.liveLog(), TAIL, () -> {});
        assertThat(LogTail.read(fixture.config.dir().resolve("db")).isTorn()).isEqualTo(!journal);

        StoreOpening opening =
                fixture.opener(
                                OpenRequest.existing(Fixture.CLUSTER, 1),
                                boot ? "another-boot" : BootId.read())
                        .open(fixture.faults::add, StoreObserver.NONE);
        try (Store store = Fixture.store(opening)) {
            assertThat(opening)
                    .isEqualTo(new StoreOpening.MachineCrash(store, mode != SyncMode.ALWAYS));
            assertThat(store.bounds(1).end()).isEqualTo(20);
            assertThat(Fixture.problems(store, 1)).isEmpty();
            fixture.append(store, 1, 3, 1000);
        }
        opening = fixture.reopen();
        try (Store store = Fixture.store(opening)) {
            assertThat(opening).isInstanceOf(StoreOpening.Clean.class);
            assertThat(store.bounds(1).end()).isEqualTo(23);
        }
    }

    /** What follows the last sync is in the controller's log. */
    @Test
    void theMetadataEndAnywhereBehindTheLastSync() throws Exception {
        Path metadata = disk.root().resolve("metadata");
        RocksMetadataStore store = RocksMetadataStore.open(metadata);
        apply(store, 0, 50);
        store.sync();
        apply(store, 50, 300);
        Path log;
        try (Stream<Path> files = Files.list(metadata)) {
            log = files.filter(file -> file.toString().endsWith(".log")).findFirst().orElseThrow();
        }
        cutWithTornTail(
                log,
                TAIL,
                () -> {
                    try {
                        store.close();
                    } catch (MetadataStoreException e) {
                        assertThat(e).hasMessageContaining("closing");
                    }
                });
        assertThat(LogTail.read(metadata).isTorn()).isTrue();
        try (RocksMetadataStore again = RocksMetadataStore.open(metadata)) {
            MetadataImage image = again.load();
            assertThat(image.appliedIndex()).isBetween(49L, 298L);
            assertThat(image.entries()).hasSize((int) image.appliedIndex() + 1);
            apply(again, (int) image.appliedIndex() + 1, 300);
        }
        try (RocksMetadataStore again = RocksMetadataStore.open(metadata)) {
            assertThat(again.load().entries()).hasSize(300);
        }
    }

    @Test
    void aSmallFileIsWholeAsSoonAsItIsWritten() throws Exception {
        Path file = disk.root().resolve("clock");
        Path secret = disk.root().resolve("secret");
        for (String content : List.of("1", "22", "333")) {
            DurableFile.replace(file, content.getBytes(UTF_8));
            DurableFile.replacePrivate(secret, content.getBytes(UTF_8));
            disk.cutPower();
            disk.powerOn();
            assertThat(file).hasContent(content);
            assertThat(secret).hasContent(content);
        }
    }

    private static void apply(RocksMetadataStore store, int from, int to) {
        for (int i = from; i < to; i++) {
            byte[] key = ("key " + i).getBytes(UTF_8);
            store.apply(List.of(MetadataChange.put(key, new byte[2000])), 1, i);
        }
    }

    /**
     * Cuts the power when only the end of a file has come to the disk, as it may happen: the system
     * writes pages in any order. Whoever uses the disk must have ended, or end now.
     */
    private void cutWithTornTail(Path file, int bytes, Runnable users) throws Exception {
        long from = (Files.size(file) - bytes) / 4096 * 4096;
        assertThat(from).as("what does not come to the disk").isGreaterThan(bytes);
        Commands.run(syncRange, file.toString(), "" + from, "" + 2 * bytes);
        // Brings the journal to the disk, and with it the length of all files.
        try (FileChannel other =
                FileChannel.open(
                        disk.root().resolve("other"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            other.write(ByteBuffer.allocate(1));
            other.force(true);
        }
        disk.cutPower();
        users.run();
        disk.powerOn();
    }
}
