package io.hadron.server.cluster;

import io.hadron.control.shard.MachineDeadline;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.NodeId;
import io.hadron.core.partition.RetentionTime;
import io.hadron.storage.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's clock. {@link #millis} never jumps: it is the wall time at the start of the process,
 * plus the steady time since. {@link #wallMs} is the system's clock, which jumps when it is set or
 * the machine wakes from a suspend. The age of records follows {@link RetentionTime}, whose state
 * is kept in the file {@code clock}. Any thread.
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

    /** Smaller differences from the other clocks may be delays of their messages. */
    private static final long AGREED_MS = 2_000;

    /** Smaller differences from the other clocks do not move the start of a schedule. */
    private static final long ERROR_MS = 10_000;

    private final Path file;
    private final LongSupplier wallMs;
    private final LongSupplier steadyMs;
    private final BooleanSupplier hasPeers;
    private final long aheadOfSteadyMs;
    private final RetentionTime time;
    private final ReentrantLock saving = new ReentrantLock();
    private volatile long wallAheadMs;
    private volatile long skippedMs;
    private volatile @Nullable Map<MachineDeadline, Long> deadlines;
    private long watchedAheadMs;
    private boolean saidApart;

    /** Set when {@link #agreedMs} has returned this node's own time, so that timers rely on it. */
    private boolean trusted;

    /**
     * Continues with the state that the last process has left in the node's directory.
     *
     * @param wallMs the system's clock
     * @param steadyMs a monotonic clock
     * @param hasPeers whether another node can be expected to tell its time
     */
    public NodeClock(
            Path data, LongSupplier wallMs, LongSupplier steadyMs, BooleanSupplier hasPeers) {
        this.file = data.resolve(FILE);
        this.wallMs = wallMs;
        this.steadyMs = steadyMs;
        this.hasPeers = hasPeers;
        long now = wallMs.getAsLong();
        long steady = steadyMs.getAsLong();
        this.aheadOfSteadyMs = now - steady;
        this.time = load(now, steady);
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
     * @param jumped runs after each jump of the system's clock, and when the other nodes outvote it
     */
    public static NodeClock start(
            Path data, ScheduledExecutorService timer, BooleanSupplier hasPeers, Runnable jumped) {
        NodeClock clock =
                new NodeClock(
                        data,
                        System::currentTimeMillis,
                        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                        hasPeers);
        // Not on the timer's thread: a sync may take long.
        timer.scheduleWithFixedDelay(
                () -> Thread.ofPlatform().name("clock-file").daemon(true).start(clock::tick),
                0,
                SAVE_MS,
                TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                () -> clock.watch(jumped), WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
        return clock;
    }

    /**
     * Reports a jump of the system's clock or of the agreed time since the last call. One thread at
     * a time.
     */
    void watch(Runnable jumped) {
        long jumpMs = wallAheadMs() - watchedAheadMs;
        if (Math.abs(jumpMs) < JUMP_MS) {
            if (losesTrust()) {
                jumped.run();
            }
            return;
        }
        watchedAheadMs += jumpMs;
        LOG.warn(
                "the system's clock has jumped {} by {}: it was set, or the machine was suspended."
                        + " Delayed messages follow the new time; time limits and back-offs keep their length",
                jumpMs > 0 ? "ahead" : "back",
                Duration.ofMillis(Math.abs(jumpMs)));
        jumped.run();
    }

    private synchronized boolean losesTrust() {
        if (!trusted || Math.abs(time.aheadMs()) < AGREED_MS || !hasPeers.getAsBoolean()) {
            return false;
        }
        trusted = false;
        return true;
    }

    @Override
    public long wallAheadMs() {
        long known = wallAheadMs;
        long before = realMillis();
        long wall = wallMs.getAsLong();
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

    private RetentionTime load(long now, long steady) {
        try {
            List<String> lines = Files.readAllLines(file);
            List<RetentionTime.Gap> gaps = new ArrayList<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] ends = line.split(" ", 2);
                gaps.add(
                        new RetentionTime.Gap(
                                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
            }
            return new RetentionTime(Long.parseLong(lines.getFirst()), gaps, steady);
        } catch (NoSuchFileException e) {
            LOG.debug("there is no saved clock yet");
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} cannot be read, so the system's clock is trusted: {}", file, e.toString());
        }
        return new RetentionTime(now, List.of(), steady);
    }

    /** Saves the time for the next process, and compares the nodes' clocks. */
    void tick() {
        if (!saving.tryLock()) {
            return; // the disk hangs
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
            compare();
        }
        try {
            DurableFile.replace(file, text.toString().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.warn("{} cannot be written: {}", file, e.toString());
        }
    }

    private void compare() {
        if (time.isAlone()) {
            return;
        }
        long ahead = time.aheadMs();
        boolean apart = Math.abs(ahead) >= APART_MS;
        if (apart && !saidApart) {
            LOG.warn(
                    "this node's clock is {} {} the clocks of the other nodes, which decide on the age of records."
                            + " Correct it, and check the time service of this machine",
                    Duration.ofMillis(Math.abs(ahead)),
                    ahead > 0 ? "ahead of" : "behind");
        } else if (!apart && saidApart) {
            LOG.info("this node's clock agrees with the other nodes again");
        }
        saidApart = apart;
    }

    private long look() {
        long now = wallMs.getAsLong();
        long skipped = time.sees(now, steadyMs.getAsLong());
        if (skipped > 0) {
            LOG.warn(
                    "the clock of this node has jumped ahead by {}; records do not age by that time while no"
                            + " other node confirms it",
                    Duration.ofMillis(skipped));
        }
        return now;
    }

    /** Takes the present time of another node's clock. */
    synchronized void heard(NodeId node, long otherMs) {
        time.heard(node, otherMs, steadyMs.getAsLong());
    }

    @Override
    public long wallMs() {
        return wallMs.getAsLong() + skippedMs;
    }

    @Override
    public synchronized long keptFrom(long retentionMs) {
        look();
        return time.keptFrom(retentionMs);
    }

    @Override
    public synchronized OptionalLong agreedMs() {
        long now = look() + skippedMs;
        boolean peers = hasPeers.getAsBoolean();
        if (peers && time.isAlone()) {
            return OptionalLong.empty();
        }
        long ahead = time.aheadMs();
        if (peers && Math.abs(ahead) >= AGREED_MS) {
            return OptionalLong.of(now - ahead);
        }
        trusted = true;
        return OptionalLong.of(now);
    }

    /** See {@link ClusterSight#clockErrorMs}. */
    synchronized OptionalLong errorMs() {
        if (!hasPeers.getAsBoolean()) {
            return OptionalLong.of(-skippedMs);
        }
        look();
        long ahead = time.aheadMs();
        return time.isAlone() || time.tieMs() >= ERROR_MS
                ? OptionalLong.empty()
                : OptionalLong.of(Math.abs(ahead) < ERROR_MS ? 0 : ahead);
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
