package io.hadron.storage.rocksdb;

import io.hadron.storage.Batches;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StoreClosedException;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.SyncMode;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A process of its own, for tests that kill it or make its system calls fail. Tells what was
 * acknowledged, per line.
 */
public final class StoreChild {
    private StoreChild() {}

    public static void main(String[] args) throws Exception {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Fixture fixture = new Fixture(Path.of(args[1]));
        fixture.config = fixture.config.withSync(SyncMode.valueOf(args[2]));
        if ("pointing".equals(System.getenv("STORE_CHILD"))) {
            fixture.payloads = Fixture.pointing(1 << 20);
        }
        // Unless it is pointing, this load is for the blob files.
        fixture.config = fixture.config.withWriteOnce(!args[0].equals("trimmed-load"));
        fixture.journal = System.getenv("WITHOUT_JOURNAL") == null;
        RocksStore store = Fixture.store(fixture.open(OpenRequest.create(Fixture.CLUSTER, 1)));
        switch (args[0]) {
            case "load" -> load(store, out, Long.parseLong(args[3]));
            case "trimmed-load" -> TrimmedLoad.run(store, out);
            case "failing-sync" -> failingSync(fixture, store, out, Path.of(args[3]));
            case "unsynced" -> unsynced(fixture, store, out, Path.of(args[3]));
            case "first-payload" -> firstPayload(fixture, store, out, Path.of(args[3]));
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    /** Writes until it is killed. Each write is two batches and the state that belongs to them. */
    private static void load(RocksStore store, PrintStream out, long seed)
            throws InterruptedException {
        Random random = new Random(seed);
        Semaphore room = new Semaphore(64);
        long[] ends = new long[4];
        for (int g = 0; g < ends.length; g++) {
            ends[g] = store.bounds(g).end();
        }
        while (true) {
            room.acquire();
            int group = random.nextInt(ends.length);
            long base = ends[group];
            long middle = base + 1 + random.nextInt(5);
            long end = middle + 1 + random.nextInt(5);
            ends[group] = end;
            byte[] state = Long.toString(end).getBytes(StandardCharsets.UTF_8);
            List<StoreOp> ops =
                    List.of(
                            Batches.append(
                                    group,
                                    base,
                                    (int) (middle - base),
                                    random.nextInt(8000),
                                    random),
                            Batches.append(
                                    group,
                                    middle,
                                    (int) (end - middle),
                                    random.nextInt(8000),
                                    random),
                            new StoreOp.PutState(group, new byte[] {7}, state));
            store.submit(
                    new StoreWrite(
                            ops,
                            () -> {
                                out.println(group + " " + end);
                                room.release();
                            }));
        }
    }

    /** Syncs fail from before the first payload file is made. */
    private static void firstPayload(Fixture fixture, RocksStore store, PrintStream out, Path flag)
            throws Exception {
        Files.createFile(flag);
        AtomicBoolean acked = new AtomicBoolean();
        StoreOp op = Batches.append(1, 0, 1, 1000, new Random(1));
        store.submit(new StoreWrite(List.of(op), () -> acked.set(true)));
        while (fixture.faults.isEmpty() && !acked.get()) {
            Thread.onSpinWait();
        }
        out.println("acked " + acked.get());
        Runtime.getRuntime().halt(70);
    }

    /** Ends when all but the last write has been forced to the disk. */
    private static void unsynced(Fixture fixture, RocksStore store, PrintStream out, Path flag)
            throws Exception {
        fixture.append(store, 1, 20, 1000);
        store.sync();
        store.testify();
        out.println("synced " + store.bounds(1).end());
        Files.createFile(flag);
        AtomicBoolean acked = new AtomicBoolean();
        List<StoreOp> ops = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            ops.add(Batches.append(1, 20 + i, 1, 65_000, new Random(i)));
        }
        store.submit(new StoreWrite(ops, () -> acked.set(true)));
        while (fixture.faults.isEmpty() && !acked.get()) {
            Thread.onSpinWait();
        }
        Runtime.getRuntime().halt(70);
    }

    private static void failingSync(Fixture fixture, RocksStore store, PrintStream out, Path flag)
            throws Exception {
        fixture.append(store, 1, 20, 1000);
        out.println("acked " + store.bounds(1).end());
        Files.createFile(flag);
        CountDownLatch completed = new CountDownLatch(1);
        for (int i = 0; i < 3; i++) {
            try {
                StoreOp op = Batches.append(1, 20 + i, 1, 1000, new Random(i));
                store.submit(new StoreWrite(List.of(op), completed::countDown));
            } catch (StoreClosedException e) {
                out.println("refused");
            }
            long start = System.nanoTime();
            while (i == 0
                    && fixture.faults.isEmpty()
                    && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(30)) {
                Thread.onSpinWait();
            }
        }
        out.println("completed " + completed.await(200, TimeUnit.MILLISECONDS));
        out.println(
                "faults "
                        + fixture.faults.size()
                        + fixture.faults.stream()
                                .map(f -> " in " + f.where())
                                .findFirst()
                                .orElse(""));
        out.println("writable " + store.health().writable());
        Runtime.getRuntime().halt(70);
    }
}
