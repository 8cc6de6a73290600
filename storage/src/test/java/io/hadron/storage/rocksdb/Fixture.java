package io.hadron.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.Batches;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StorageFault;
import io.hadron.storage.StorageMemory;
import io.hadron.storage.StorageSpace;
import io.hadron.storage.Store;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.files.BootId;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store in a directory, with small memory, and ways to look at and spoil its files. */
final class Fixture {
    static final UUID CLUSTER = new UUID(4, 5);
    static final long MIB = 1L << 20;

    static {
        AbortReport.install();
    }

    final List<StorageFault> faults = new CopyOnWriteArrayList<>();
    private final Random random = new Random(42);
    StorageConfig config;

    /** Null for that of the configuration. */
    @Nullable PayloadPolicy payloads;

    /** False keeps a new store in the format before the journal. */
    boolean journal = true;

    /** Every batch goes to a payload file. */
    static PayloadPolicy pointing(long fileBytes) {
        return new PayloadPolicy(0, 0, fileBytes);
    }

    Fixture(Path dir) {
        config =
                StorageConfig.at(dir)
                        .withMemory(new StorageMemory(4 * MIB, 4 * MIB, MIB))
                        .withSpace(new StorageSpace(0, 0, 0, Duration.ofMillis(20)));
    }

    StoreOpening open(OpenRequest request) {
        return open(request, StoreObserver.NONE);
    }

    StoreOpening open(OpenRequest request, StoreObserver observer) {
        StoreOpening opening = opener(request, BootId.read()).open(faults::add, observer);
        if (journal && opening instanceof StoreOpening.Fresh) {
            store(opening).useJournal().join();
        }
        return opening;
    }

    static Fixture withoutJournal(Path dir) {
        Fixture fixture = new Fixture(dir);
        fixture.journal = false;
        return fixture;
    }

    StoreOpener opener(OpenRequest request, String bootId) {
        return new StoreOpener(
                config, request, bootId, payloads == null ? PayloadPolicy.of(config) : payloads);
    }

    StoreOpening reopen() {
        return open(OpenRequest.existing(CLUSTER, 1));
    }

    RocksStore create() {
        return store(open(OpenRequest.create(CLUSTER, 1)));
    }

    static RocksStore store(StoreOpening opening) {
        assertThat(opening).isInstanceOf(StoreOpening.Opened.class);
        return (RocksStore) ((StoreOpening.Opened) opening).store();
    }

    /** Appends one batch per write, each waited for. */
    void append(Store store, long group, int batches, int payload) throws InterruptedException {
        for (int i = 0; i < batches; i++) {
            StoreOp op = Batches.append(group, store.bounds(group).end(), 1, payload, random);
            CountDownLatch done = new CountDownLatch(1);
            store.submit(new StoreWrite(List.of(op), done::countDown));
            assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    void write(Store store, StoreOp... ops) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        store.submit(new StoreWrite(List.of(ops), done::countDown));
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
    }

    /**
     * What kill -9 would leave behind now, in another directory. The store may move or delete what
     * it does not need: it is copied anew until nothing has changed meanwhile.
     */
    Fixture killedCopy(Path to) throws IOException {
        Path whole = to.resolve("0");
        for (int i = 1; !copy(config.dir(), whole); i++) {
            assertThat(i).as("copies that changed meanwhile, or can not be read").isLessThan(100);
            whole = to.resolve(Integer.toString(i));
        }
        Fixture copy = new Fixture(whole);
        copy.config =
                new StorageConfig(
                        whole,
                        config.sync(),
                        config.syncInterval(),
                        config.memory(),
                        config.limits(),
                        config.space(),
                        config.writeOnce());
        copy.journal = journal;
        copy.payloads = payloads;
        return copy;
    }

    /** Payload files, oldest first. */
    List<Path> payloadFiles() throws IOException {
        Path directory = config.dir().resolve("payloads");
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> PayloadFile.number(file) >= 0).sorted().toList();
        }
    }

    /** False if something was written or deleted meanwhile. */
    private static boolean copy(Path from, Path to) throws IOException {
        try {
            Map<Path, List<Object>> before = listed(from);
            for (Path file : before.keySet()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target);
                }
            }
            return listed(from).equals(before);
        } catch (NoSuchFileException | UncheckedIOException e) {
            return false;
        }
    }

    /** All files below a directory, with what a write changes. */
    private static Map<Path, List<Object>> listed(Path directory) throws IOException {
        Map<Path, List<Object>> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                found.put(file, List.of(Files.size(file), Files.getLastModifiedTime(file)));
            }
        }
        return found;
    }

    /** Files of the database with a suffix, oldest first. */
    List<Path> database(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(config.dir().resolve("db"))) {
            return files.filter(f -> f.toString().endsWith(suffix))
                    .sorted(Comparator.comparing(f -> f.getFileName().toString()))
                    .toList();
        }
    }

    /** The file of the journal, or of the write-ahead log, that is being written. */
    Path liveLog() throws IOException {
        return (journal ? payloadFiles() : database(".log")).getLast();
    }

    static void flip(Path file, double at) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            long position = (long) (open.length() * at);
            open.seek(position);
            int value = open.read();
            open.seek(position);
            open.write(value ^ 0x10);
        }
    }

    static void zero(Path file, double from, int bytes) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek((long) (open.length() * from));
            open.write(new byte[bytes]);
        }
    }

    static void cut(Path file, double at) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength((long) (open.length() * at));
        }
    }

    /**
     * The batches of a log that can be read, by the offset at which they were returned. Each has
     * one record.
     */
    static Map<Long, ByteBuffer> readable(Store store, long group) {
        Map<Long, ByteBuffer> found = new TreeMap<>();
        long at = store.bounds(group).lowMark();
        while (at < store.bounds(group).end()) {
            ByteBuffer target = ByteBuffer.allocate(1 << 18);
            if (!(store.read(group, at, Long.MAX_VALUE, target) instanceof ReadOutcome.Batches)) {
                at++;
                continue;
            }
            for (int from = 0; from < target.position(); ) {
                int size = 12 + target.getInt(from + 8);
                found.put(at++, target.slice(from, size));
                from += size;
            }
        }
        return found;
    }

    /** Reads a log from its low mark; the outcomes that were not batches, in order. */
    static List<ReadOutcome> problems(Store store, long group) {
        List<ReadOutcome> problems = new ArrayList<>();
        ByteBuffer target = ByteBuffer.allocateDirect(1 << 20);
        ByteBuffer once = ByteBuffer.allocate(1 << 20);
        long at = store.bounds(group).lowMark();
        long end = store.bounds(group).end();
        while (at < end) {
            target.clear();
            ReadOutcome outcome = store.read(group, at, Long.MAX_VALUE, target);
            // Either is cut short if a file goes meanwhile.
            assertThat(store.readOnce(group, at, Long.MAX_VALUE, once.clear()))
                    .hasSameClassAs(outcome);
            int both = Math.min(target.position(), once.position());
            assertThat(once.duplicate().flip().limit(both))
                    .isEqualTo(target.duplicate().flip().limit(both));
            if (outcome instanceof ReadOutcome.Batches batches) {
                at = batches.lastOffset() + 1;
            } else {
                problems.add(outcome);
                at++;
            }
        }
        return problems;
    }
}
