package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.fixtures.disk.JournalFrame;
import io.hadron.storage.BatchFrame;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.WriteCompletion;
import io.hadron.storage.WriteRefusal;
import io.hadron.storage.rocksdb.ImagedStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One opening of a real store: its recovery, a random load, and its stop. */
final class Life {
    private static final int BURSTS = 70;
    private static final int AFTERMATH_EVENTS = 20;
    private static final int PATIENCE_SECONDS = 120;

    /** A stretch of the trace in which the store did something special. */
    record Phase(Goal goal, long from, long to) {}

    final List<Phase> phases = new ArrayList<>();
    private final ImagedStore imaged;
    private final Timeline timeline;
    private final Random random;
    private final Tally tally;
    private final Semaphore answers = new Semaphore(0);
    private final Set<List<Object>> everWritten = ConcurrentHashMap.newKeySet();
    private Store store;
    private RandomWrites writes;
    private volatile boolean loading;

    Life(ImagedStore imaged, Timeline timeline, Random random, Tally tally) {
        this.imaged = imaged;
        this.timeline = timeline;
        this.random = random;
        this.tally = tally;
    }

    /**
     * Runs the store.
     *
     * @param raises whether the feature level rises meanwhile
     */
    void run(String boot, boolean create, boolean raises) throws Exception {
        StoreOpening opening = imaged.open(boot, create, timeline);
        long openedAt = timeline.clock();
        assertThat(opening).as("an undamaged store").isInstanceOf(StoreOpening.Opened.class);
        try (Store opened = ((StoreOpening.Opened) opening).store()) {
            store = opened;
            Contents found = timeline.now().history.get(timeline.now().check(store));
            timeline.opened(openedAt, found, store.identity().incarnation(), imaged.mode());
            phases.add(new Phase(Goal.CUT_DURING_RECOVERY, 0, openedAt));
            writes = new RandomWrites(random, found);
            remember(found);
            loading = true;
            var beside = new FutureTask<>(companion());
            new Thread(beside, "beside-the-load").start();
            try {
                load(raises ? random.nextInt(BURSTS / 2) : -1);
            } finally {
                loading = false;
                beside.get();
            }
        }
        timeline.closed();
        assertThat(imaged.faults()).isEmpty();
    }

    /**
     * Readers make RocksDB catch up, and flushes shorten the replay, so some lives have neither.
     */
    private Callable<Void> companion() {
        int kind = random.nextInt(6);
        return () -> {
            if (kind < 3) {
                readOn();
            }
            // As after full memtables, these flushes overlap with those that the store waits for.
            for (int i = 0; kind == 3 && loading && i < BURSTS; i++) {
                imaged.flush();
                LockSupport.parkNanos(500_000);
            }
            return null;
        };
    }

    private void load(int raiseAt) throws Exception {
        LinkedFile linked = null;
        for (int burst = 0; burst < BURSTS; burst++) {
            int count = random.nextInt(3) == 0 ? 1 + random.nextInt(8) : 1;
            for (int i = 0; i < count; i++) {
                submit(writes.next());
            }
            if (burst == raiseAt) {
                during(Goal.CUT_DURING_MIGRATION, this::migrate);
            }
            disturb();
            await(count);
            switch (random.nextInt(16)) {
                case 0 -> {
                    timeline.now().check(store);
                    tally.count(Goal.READ_AFTER_WRITE);
                }
                case 1 -> writeFrames();
                case 2 -> linked = linked == null ? link() : linked;
                default -> {}
            }
        }
        if (linked != null && linked.checkAndDelete()) {
            tally.count(Goal.LINKED_FILE_LEFT_ALONE);
        }
    }

    private void migrate() throws Exception {
        CompletableFuture<Void> raised = imaged.raiseLevel();
        for (int i = 0; i < 3; i++) {
            submit(writes.next());
        }
        await(3);
        raised.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** Sometimes does other work while writes are under way. */
    private void disturb() throws Exception {
        switch (random.nextInt(24)) {
            case 0 -> during(Goal.CUT_DURING_FLUSH, imaged::flush);
            case 1, 2 -> {
                int durable = timeline.now().durable;
                imaged.testify();
                timeline.witnessed(durable);
            }
            case 3 -> submitBad();
            default -> {}
        }
    }

    /** Stores a record that is full of frames, each at the very place that it names. */
    private void writeFrames() throws Exception {
        List<JournalFrame> frames =
                imaged.hasJournal() ? JournalFrame.newest(imaged.dir()) : List.of();
        if (!frames.isEmpty()) {
            int step = JournalFrame.HEADER_BYTES;
            long start = frames.getLast().end() + step + BatchFrame.HEADER_BYTES;
            byte[] payload = new byte[3 * Inode.PAGE];
            for (int at = Math.floorMod(-start, step); at + step <= payload.length; at += step) {
                System.arraycopy(frames.getLast().lookAlike(start + at), 0, payload, at, step);
            }
            during(
                    Goal.TORN_WITH_FRAMES_IN_PAYLOAD,
                    () -> {
                        submit(writes.carrying(payload));
                        await(1);
                    });
        }
    }

    private @Nullable LinkedFile link() throws Exception {
        byte[] payload = new byte[2 * ImagedStore.LARGE_BYTES];
        random.nextBytes(payload);
        // A later file may be a reused one, with an old copy of the batch.
        List<Path> files = ImagedStore.payloadFiles(imaged.dir());
        submit(writes.carrying(payload));
        await(1);
        return LinkedFile.holding(payload, files, imaged.dir().resolveSibling("link"));
    }

    /** Adds the phases of background work, which only the trace shows. */
    void findPhases(List<DiskEvent> events) {
        Set<ByteBuffer> heads = new HashSet<>();
        for (int i = 1; i < events.size(); i++) {
            DiskEvent event = events.get(i);
            long from = events.get(i - 1).end();
            long to = events.get(Math.min(i + AFTERMATH_EVENTS, events.size() - 1)).end();
            ByteBuffer head = event.isWrite() ? firstLargeBatch(event.data()) : null;
            if (head != null && !heads.add(head)) {
                phases.add(new Phase(Goal.CUT_DURING_RELOCATION, from, to));
            } else if (event.kind() == DiskEvent.Kind.RENAME && ImagedStore.isJournal(event.to())) {
                phases.add(new Phase(Goal.CUT_DURING_REUSE, from, to));
            }
        }
    }

    /** The header of the batch that follows the header of a frame, or null. */
    private static @Nullable ByteBuffer firstLargeBatch(ByteBuffer frame) {
        if (frame.limit() < ImagedStore.LARGE_BYTES) {
            return null;
        }
        ByteBuffer head = frame.slice(JournalFrame.HEADER_BYTES, BatchFrame.HEADER_BYTES);
        return BatchFrame.headerProblem(
                                head,
                                0,
                                12 + head.getInt(8),
                                BatchFrame.baseOffset(head, 0),
                                BatchFrame.lastOffset(head, 0))
                        == null
                ? head
                : null;
    }

    private interface Step {
        void run() throws Exception;
    }

    private void during(Goal goal, Step step) throws Exception {
        long from = timeline.clock();
        step.run();
        phases.add(new Phase(goal, from, timeline.clock()));
    }

    private void submit(List<StoreOp> ops) throws IOException {
        ops.forEach(op -> tally.count(op.getClass().getSimpleName()));
        remember(writes.contents());
        timeline.submitted(writes.contents());
        boolean ownBlocks = imaged.hasJournal();
        WriteCompletion completion =
                () -> {
                    timeline.acknowledged(ownBlocks);
                    ops.forEach(Life::reuseBuffers);
                    answers.release();
                };
        int haste = random.nextInt(30) == 0 ? random.nextInt(3) : 0;
        store.submit(
                new StoreWrite(ops, completion, List.of(StoreWrite.Haste.values()).get(haste)));
    }

    /** The caller owns its buffers again, even if RocksDB has not seen the write yet. */
    private static void reuseBuffers(StoreOp op) {
        if (op instanceof StoreOp.Append append) {
            append.batch().put(0, new byte[append.batch().remaining()]);
        } else if (op instanceof StoreOp.Replace replace) {
            replace.batches().forEach(batch -> batch.put(0, new byte[batch.remaining()]));
        }
    }

    private void submitBad() throws InterruptedException {
        store.submit(
                new StoreWrite(
                        writes.bad(),
                        new WriteCompletion() {
                            @Override
                            public void done() {
                                throw new AssertionError("a write with a gap is accepted");
                            }

                            @Override
                            public void refused(WriteRefusal refusal) {
                                tally.count(Goal.REFUSED_WRITE);
                                answers.release();
                            }
                        }));
        await(1);
    }

    private void await(int count) throws InterruptedException {
        for (int seconds = 0; !answers.tryAcquire(count, 1, TimeUnit.SECONDS); seconds++) {
            assertThat(imaged.faults()).isEmpty();
            assertThat(seconds).as("a write hangs").isLessThan(PATIENCE_SECONDS);
        }
    }

    private void remember(Contents contents) {
        for (int group = 0; group < Contents.GROUPS; group++) {
            for (Contents.Batch batch : contents.groups().get(group).log()) {
                everWritten.add(List.of(group, batch));
            }
        }
    }

    /** Reads the oldest batches, whose files are the next to be reused. */
    private void readOn() {
        ByteBuffer buffer = ByteBuffer.allocate(Contents.MOST_BATCH_BYTES);
        for (int group = 0; loading; group = (group + 1) % Contents.GROUPS) {
            ReadOutcome outcome =
                    store.read(
                            group, store.bounds(group).lowMark(), Long.MAX_VALUE, buffer.clear());
            assertThat(outcome)
                    .as("a read beside writes")
                    .isNotInstanceOf(ReadOutcome.Corrupt.class);
            for (Contents.Batch batch : Contents.Batch.in(buffer)) {
                assertThat(everWritten.contains(List.of(group, batch)))
                        .as("%s was written", batch)
                        .isTrue();
            }
            tally.count(Goal.READ_BESIDE_WRITES);
            LockSupport.parkNanos(200_000);
        }
    }
}
