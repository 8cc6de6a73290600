package io.hadron.server.cluster;

import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.NodeId;
import io.hadron.core.partition.ClusterTime;
import io.hadron.core.partition.RetentionTime;
import io.hadron.proto.wire.peer.ClockReading;
import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's clock. {@link #millis} never jumps: it is the system's clock at the start of the
 * process, plus the steady time since. {@link #wallMs} follows {@link ClusterTime}, and the age of
 * records follows {@link RetentionTime}. The file {@code clock} keeps their state. Any thread.
 */
public final class NodeClock implements StreamClock {
    private static final Logger LOG = LoggerFactory.getLogger(NodeClock.class);

    private static final String FILE = "clock";
    private static final long SAVE_MS = 60_000;
    private static final long WATCH_MS = 1_000;

    /** Smaller differences come from reading two clocks one after the other. */
    private static final long NOISE_MS = 2;

    /** The smallest jump that is logged, and for which timers are set anew. */
    private static final long JUMP_MS = 500;

    /** Difference from the other nodes' clocks above which the log warns. */
    private static final long APART_MS = 5 * 60_000;

    /** Two clocks that differ by this much cannot give a schedule its start. */
    private static final long TIE_MS = 10_000;

    /** A start waits this long for clocks that agree. */
    private static final long PATIENCE_MS = 5_000;

    /**
     * The result of the last look at the clocks, for readers that take no lock.
     *
     * @param systemMs the system's clock at that look
     * @param aheadMs how far the cluster's time is ahead of the steady clock
     */
    private record Verdict(long systemMs, long aheadMs, boolean outvoted, boolean settled) {}

    private final Path file;
    private final LongSupplier systemMs;
    private final LongSupplier steadyMs;
    private final IntSupplier members;
    private final long aheadOfSteadyMs;
    private final RetentionTime time;
    private final ClusterTime agreed;
    private final CountDownLatch settled = new CountDownLatch(1);
    private final ReentrantLock saving = new ReentrantLock();
    private volatile Verdict verdict;
    private volatile long wallAheadMs;
    private volatile long termAheadMs;
    private volatile long skippedMs;
    private volatile @Nullable Map<MachineDeadline, Long> deadlines;
    private long watchedAheadMs;
    private boolean saidApart;

    /** The content of the file; {@code lastMs} is 0 without one. */
    private record Saved(long lastMs, List<RetentionTime.Gap> gaps) {}

    /**
     * Continues with the state that the last process has left in the node's directory.
     *
     * @param steadyMs a monotonic clock
     * @param members the number of nodes; 1 if no other can be expected to tell its time
     */
    public NodeClock(Path data, LongSupplier systemMs, LongSupplier steadyMs, IntSupplier members) {
        this.file = data.resolve(FILE);
        this.systemMs = systemMs;
        this.steadyMs = steadyMs;
        this.members = members;
        long now = systemMs.getAsLong();
        long steady = steadyMs.getAsLong();
        Saved saved = load(file);
        this.aheadOfSteadyMs = now - steady;
        this.time = new RetentionTime(saved.lastMs == 0 ? now : saved.lastMs, saved.gaps, steady);
        this.agreed = new ClusterTime(saved.lastMs, now, steady);
        this.verdict = new Verdict(now, agreed.aheadMs(), agreed.errorMs() != 0, false);
        long skipped = time.sees(now, steady);
        if (skipped > 0) {
            LOG.info(
                    "by its clock this node was down for {}; records do not age by that time while no other"
                            + " node confirms it",
                    Duration.ofMillis(skipped).truncatedTo(ChronoUnit.MINUTES));
        }
    }

    /**
     * Starts the clock of the node with this directory, and saves it from now on.
     *
     * @param jumped runs after each jump of the cluster's time
     */
    public static NodeClock start(
            Path data, ScheduledExecutorService timer, IntSupplier members, Runnable jumped) {
        NodeClock clock =
                new NodeClock(
                        data,
                        System::currentTimeMillis,
                        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                        members);
        // Not on the timer's thread: a sync may take long.
        timer.scheduleWithFixedDelay(
                () -> Thread.ofPlatform().name("clock-file").daemon(true).start(clock::tick),
                SAVE_MS,
                SAVE_MS,
                TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                () -> clock.watch(jumped), WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
        return clock;
    }

    /** Waits until the node knows the cluster's time. It must be able to reach the others. */
    public void awaitAgreement() throws InterruptedException {
        boolean _ = members.getAsInt() == 1 || settled.await(PATIENCE_MS, TimeUnit.MILLISECONDS);
        synchronized (this) {
            look();
            agreed.settle(members.getAsInt());
            look();
            if (!agreed.isConfirmed()) {
                return; // a saved guess could make the next process distrust the right clocks
            }
        }
        tick();
    }

    /** Reports a jump of the cluster's time since the last call. One thread at a time. */
    void watch(Runnable jumped) {
        compare();
        long jumpMs = wallAheadMs() - watchedAheadMs;
        if (Math.abs(jumpMs) < JUMP_MS || !verdict.settled) {
            return;
        }
        watchedAheadMs += jumpMs;
        LOG.warn(
                "the time has jumped {} by {}: clocks were set or outvoted, or the machine was suspended."
                        + " Delays and waits follow the new time; time limits and back-offs keep their length",
                jumpMs > 0 ? "ahead" : "back",
                Duration.ofMillis(Math.abs(jumpMs)));
        jumped.run();
    }

    @Override
    public long wallAheadMs() {
        long known = wallAheadMs;
        long before = realMillis();
        long wall = realWallMs();
        if (Math.abs(wall - before - known) <= NOISE_MS) {
            return known;
        }
        // The thread may have been paused between the two readings.
        long least = wall - realMillis();
        if (known < least - NOISE_MS || known > wall - before + NOISE_MS) {
            wallAheadMs = least;
            return least;
        }
        return known;
    }

    private static Saved load(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            List<RetentionTime.Gap> gaps = new ArrayList<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] ends = line.split(" ", 2);
                gaps.add(
                        new RetentionTime.Gap(
                                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
            }
            return new Saved(Long.parseLong(lines.getFirst()), gaps);
        } catch (NoSuchFileException e) {
            LOG.debug("there is no saved clock yet");
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} cannot be read, so the system's clock is trusted: {}", file, e.toString());
        }
        return new Saved(0, List.of());
    }

    /** Saves the cluster's time for the next process. */
    void tick() {
        if (!verdict.settled || !saving.tryLock()) {
            return; // the time is a guess, or the disk hangs
        }
        try {
            save();
        } finally {
            saving.unlock();
        }
    }

    private void save() {
        StringBuilder text = new StringBuilder();
        synchronized (this) {
            text.append(look()).append('\n');
            for (RetentionTime.Gap gap : time.gaps()) {
                text.append(gap.fromMs()).append(' ').append(gap.toMs()).append('\n');
            }
        }
        try {
            DurableFile.replace(file, text.toString().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.warn("{} cannot be written: {}", file, e.toString());
        }
    }

    /** See {@link ClusterSight#clockError}. */
    synchronized long errorMs() {
        look();
        return agreed.isSettled() && Math.abs(agreed.errorMs()) >= APART_MS ? agreed.errorMs() : 0;
    }

    private synchronized void compare() {
        long ahead = errorMs();
        boolean apart = ahead != 0;
        if (apart && !saidApart) {
            LOG.warn(
                    "this node's clock is {} {} the cluster's time, and is ignored."
                            + " Correct it, and check the time service of this machine",
                    Duration.ofMillis(Math.abs(ahead)),
                    ahead > 0 ? "ahead of" : "behind");
        } else if (!apart && saidApart) {
            LOG.info("this node's clock agrees with the other nodes again");
        }
        saidApart = apart;
    }

    /** Reads the clocks, and returns the cluster's time. */
    private synchronized long look() {
        long now = systemMs.getAsLong();
        long steady = steadyMs.getAsLong();
        long skipped = time.sees(now, steady);
        if (skipped > 0) {
            LOG.warn(
                    "the clock of this node has jumped ahead by {}; records do not age by that time while no"
                            + " other node confirms it",
                    Duration.ofMillis(skipped));
        }
        int nodes = members.getAsInt();
        agreed.sees(now, steady, nodes);
        long aheadMs = agreed.aheadMs() - aheadOfSteadyMs;
        if (nodes > 1 && agreed.isSettled() && Math.abs(aheadMs - termAheadMs) >= JUMP_MS) {
            termAheadMs = aheadMs;
        }
        verdict = new Verdict(now, agreed.aheadMs(), agreed.errorMs() != 0, agreed.isSettled());
        if (agreed.isSettled()) {
            settled.countDown();
        }
        return steady + agreed.aheadMs();
    }

    /** Returns the message with which other nodes compare their clocks. */
    synchronized ClockReading reading() {
        long agreedMs = look();
        return ClockReading.newBuilder()
                .setUnixMs(verdict.systemMs)
                .setAgreedMs(agreed.isConfirmed() ? agreedMs : 0)
                .build();
    }

    synchronized void heard(NodeId node, ClockReading reading) {
        look();
        long steady = steadyMs.getAsLong();
        time.heard(node, reading.getUnixMs(), steady);
        agreed.heard(node, reading.getUnixMs(), reading.getAgreedMs(), steady);
        look();
    }

    synchronized void lost(NodeId node) {
        agreed.lost(node);
    }

    @Override
    public long wallMs() {
        return realWallMs() + skippedMs;
    }

    /** Reads one clock and takes no lock, unless the system's clock has jumped. */
    private long realWallMs() {
        Verdict last = verdict;
        if (last.outvoted) {
            return steadyMs.getAsLong() + last.aheadMs;
        }
        long now = systemMs.getAsLong();
        return now >= last.systemMs && now - last.systemMs < ClusterTime.TOLERANCE_MS
                ? now
                : look();
    }

    /** Returns the cluster's time, without the virtual time that was skipped. */
    public InstantSource clusterTime() {
        return new InstantSource() {
            @Override
            public long millis() {
                return realWallMs();
            }

            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(realWallMs());
            }
        };
    }

    @Override
    public synchronized long keptFrom(long retentionMs) {
        look();
        return time.keptFrom(retentionMs);
    }

    @Override
    public OptionalLong agreedMs() {
        return verdict.settled ? OptionalLong.of(wallMs()) : OptionalLong.empty();
    }

    @Override
    public OptionalLong termAheadMs() {
        return verdict.settled ? OptionalLong.of(termAheadMs) : OptionalLong.empty();
    }

    /** See {@link ClusterSight#scheduleTimeMs}. */
    synchronized OptionalLong scheduleTimeMs() {
        look();
        return members.getAsInt() > 1 && time.tieMs() >= TIE_MS ? OptionalLong.empty() : agreedMs();
    }

    /** The latest time on the clocks of this node and the others. */
    synchronized long latestMs() {
        look();
        return time.latestMs() + skippedMs;
    }

    /** How far this clock is ahead of the other nodes' clocks, in seconds; negative if behind. */
    public synchronized double aheadSeconds() {
        look();
        return time.aheadMs() / 1000.0;
    }

    @Override
    public long millis() {
        return realMillis() + skippedMs;
    }

    private long realMillis() {
        return aheadOfSteadyMs + steadyMs.getAsLong();
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    /** Makes this the clock of virtual time, which enters all deadlines in the map. */
    public void trackDeadlines(Map<MachineDeadline, Long> into) {
        deadlines = into;
    }

    /** Puts virtual time ahead of the machine's clocks. Records do not age by that time. */
    public void skip(long totalMs) {
        skippedMs = totalMs;
    }

    @Override
    public StreamClock real() {
        return deadlines == null ? this : StreamClock.of(() -> Instant.ofEpochMilli(realMillis()));
    }

    @Override
    public void deadlineMoved(MachineDeadline deadline, long dueMs) {
        var tracked = deadlines;
        if (tracked != null) {
            tracked.compute(deadline, (_, _) -> dueMs == Long.MAX_VALUE ? null : dueMs);
        }
    }
}
