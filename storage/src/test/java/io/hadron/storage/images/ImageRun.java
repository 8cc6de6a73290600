package io.hadron.storage.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.storage.SyncMode;
import io.hadron.storage.rocksdb.ImagedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The process under the recorder. A store lives several times, and each life begins on a crash of
 * the life before. Further crashes of each life are only opened and read.
 *
 * <p>A seed repeats the choices but not the threads' timing, so the images that fail are kept.
 */
public final class ImageRun {
    static final String FAILED = "failed: ";
    static final String IMAGES = "IMAGES";
    private static final int LIVES = 5;
    private static final int MOST_FAILURES = Integer.getInteger("hadron.images.failures", 1);

    private final Path root = Path.of(System.getenv("DISK_TRACE_ROOT"));
    private final Path trace = Path.of(System.getenv("DISK_TRACE_FILE"));
    private final Tally tally = new Tally();
    private final Judge judge = new Judge(tally);
    private final Path kept;
    private final Random random;
    private final PlantedFault fault;
    private final int imagesOfALife;
    private int left;
    private int lives;
    private int failures;
    private Disk foreign = new Disk();

    private ImageRun(Path kept, long seed, int images, PlantedFault fault) {
        this.kept = kept;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.fault = fault;
        this.imagesOfALife = fault == PlantedFault.NONE ? Math.clamp(images / 20, 6, 25) : 10;
        this.left = images;
    }

    /** Takes the folder for failed images, the seed, the number of images, and planted faults. */
    public static void main(String[] args) throws Exception {
        for (String fault : List.of(args).subList(3, args.length)) {
            var run =
                    new ImageRun(
                            Path.of(args[0]),
                            Long.parseLong(args[1]),
                            Integer.parseInt(args[2]),
                            PlantedFault.valueOf(fault));
            for (int store = 0; run.goesOn(); store++) {
                run.followStore(store % 3 == 1);
            }
            run.tally.print();
        }
    }

    private boolean goesOn() {
        return left > 0 && failures < MOST_FAILURES;
    }

    private void followStore(boolean old) throws Exception {
        var crash =
                new Replay.Crash(
                        new Disk(),
                        new Promise(List.of(Contents.EMPTY), 1, SyncMode.ALWAYS),
                        "first",
                        List.of(),
                        "new");
        int raiseFrom = old ? random.nextInt(2) : 0;
        for (int life = 0; life < LIVES && goesOn(); life++) {
            SyncMode mode =
                    lives++ % 2 == 0
                            ? SyncMode.ALWAYS
                            : random.nextBoolean() ? SyncMode.INTERVAL : SyncMode.OS;
            Disk before = crash.disk().copy();
            try {
                crash =
                        live(
                                crash,
                                new ImagedStore(root, mode, !old, random),
                                life == 0,
                                old && life >= raiseFrom);
            } catch (Exception | AssertionError e) {
                fail(crash, before, "in the next life, " + mode, e);
                return;
            }
        }
        foreign = crash.disk();
    }

    /** Runs a life, judges its images, and returns the crash that the next life begins on. */
    private Replay.Crash live(
            Replay.Crash start, ImagedStore imaged, boolean create, boolean raises)
            throws Exception {
        boolean direct = random.nextInt(3) > 0;
        allowDirectAccess(direct);
        start.disk().writeTo(root);
        Files.write(trace, new byte[0]);
        Timeline timeline = new Timeline(trace, start.promise());
        Life life = new Life(imaged, timeline, new Random(random.nextLong()), tally);
        life.run(start.boot(), create, raises);

        List<DiskEvent> events = DiskEvent.read(trace);
        life.findPhases(events);
        var replay = new Replay(start.disk(), events, timeline, life.phases, fault, random);
        // A node discards the store of a first start that did not finish.
        long earliest = create ? timeline.openedAt() : 0;
        int[] cuts =
                IntStream.generate(() -> replay.pick(earliest))
                        .limit(imagesOfALife)
                        .sorted()
                        .toArray();
        int followed = random.nextInt(cuts.length);
        Replay.Crash next = start;
        for (int i = 0; i < cuts.length && goesOn(); i++) {
            replay.playTo(cuts[i]);
            if (i == followed) {
                next = random.nextInt(3) == 0 ? replay.kill(start.boot()) : replay.cutPower();
            }
            Replay.Crash crash =
                    random.nextInt(6) == 0 ? replay.kill(start.boot()) : replay.cutPower();
            open(crash, replay);
            tally.count(crash.promise().mode);
            if (start.goals().contains(Goal.KILL) && crash.goals().contains(Goal.POWER_CUT)) {
                tally.count(Goal.CUT_AFTER_KILL);
            }
            if (!direct) {
                tally.count(Goal.WITHOUT_DIRECT_ACCESS);
            } else if (events.get(cuts[i] - 1).kind() == DiskEvent.Kind.DIRECT_WRITE) {
                tally.count("CUT_IN_DIRECT_WRITE"); // no goal: not every machine has it
            }
        }
        replay.playTo(events.size());
        assertThat(start.disk().differences(root))
                .as("changes that the recorder has missed")
                .isEmpty();
        return next;
    }

    private void allowDirectAccess(boolean allowed) throws IOException {
        Path flag = Path.of(System.getenv("DISK_TRACE_NO_DIRECT"));
        Files.deleteIfExists(flag);
        if (!allowed) {
            Files.createFile(flag);
        }
    }

    private void open(Replay.Crash crash, Replay replay) throws IOException {
        left--;
        tally.count(IMAGES);
        // The operator may have changed the settings.
        SyncMode mode = any(SyncMode.values());
        var imaged = new ImagedStore(root.resolveSibling("image"), mode, false, random);
        Damage.Done damage = null;
        boolean damages = fault == PlantedFault.NONE && random.nextInt(5) < 2;
        while (damages && damage == null) {
            damage =
                    any(Damage.values())
                            .apply(crash.disk(), replay.target(crash.disk()), foreign, random);
        }
        crash.disk().writeTo(imaged.dir());
        try {
            if (damage == null) {
                crash.goals().forEach(tally::count);
                judge.undamaged(imaged, crash.boot(), crash.promise());
                if (!imaged.hasJournal()) {
                    tally.count(Goal.WITHOUT_JOURNAL);
                }

            } else {
                tally.count(damage.kind());
                judge.damaged(imaged, crash.boot(), crash.promise(), crash.disk(), damage);
            }
        } catch (RuntimeException | AssertionError e) {
            fail(crash, crash.disk(), damage == null ? "undamaged" : damage.toString(), e);
        }
    }

    private <T> T any(T[] values) {
        return values[random.nextInt(values.length)];
    }

    private void fail(Replay.Crash crash, Disk image, String how, Throwable failure)
            throws IOException {
        Path folder = kept.resolve(Integer.toString(++failures));
        if (fault == PlantedFault.NONE) {
            image.writeTo(folder);
            failure.printStackTrace(System.out);
        } else {
            tally.count(fault);
        }
        System.out.println(
                FAILED
                        + String.join(
                                " | ",
                                failure.toString().replaceAll("\\s+", " "),
                                how,
                                crash.promise().toString(),
                                crash.goals() + " " + crash.where(),
                                "boot " + crash.boot() + " in " + folder));
    }
}
