package io.hadron.control.tier;

import io.hadron.core.tier.DeletionMarks;
import io.hadron.core.tier.PackName;
import io.hadron.core.tier.SweepPage;
import io.hadron.core.tier.TierSettings;
import io.hadron.core.tier.TierToken;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the packs that end at or below the committed {@code first} of the partitions that this
 * node leads, once their {@link DeletionMarks} allow it. Each leader lists its folder once, and
 * again only when {@code first} has risen or a mark is due. A deposed leader may finish its round,
 * since {@code first} never falls.
 *
 * <p>Thread-safe. The sweeper's lock guards all sweeps.
 */
public final class TierSweeper {
    private static final int MOST_ROUNDS = 4;

    /** Each failed round lengthens the pause by one interval, up to this many. */
    private static final int LONGEST_PAUSE = 6;

    /** A waiting sweep looks at the clock after at most this many intervals. */
    private static final int WAIT_INTERVALS = 12;

    private final TierBucket bucket;
    private final TierIdentity identity;
    private final TierOwner owner;
    private final BiConsumer<Long, Runnable> timer;
    private final InstantSource clock;
    private final long intervalMs;
    private final long deleteAfterMs;
    private final SequencedSet<Sweep> queue = new LinkedHashSet<>();
    private int rounds;

    TierSweeper(
            TierBucket bucket,
            TierIdentity identity,
            TierOwner owner,
            NodeTier.Host host,
            TierSettings.Times times) {
        this.bucket = bucket;
        this.identity = identity;
        this.owner = owner;
        this.timer = host.timer();
        this.clock = host.agreedTime();
        this.intervalMs = times.sweepMs();
        this.deleteAfterMs = times.deleteAfterMs();
    }

    public Sweep open(String folder) {
        return new Sweep(folder);
    }

    private void startRounds() {
        while (rounds < MOST_ROUNDS && !queue.isEmpty()) {
            rounds++;
            new Round(queue.removeFirst()).start();
        }
    }

    /** The deletions of one partition in one term. */
    public final class Sweep {
        private final String folder;
        private long first = -1;
        private long logEnd;
        private boolean due;
        private boolean running;
        private boolean pausing;
        private boolean waiting;
        private boolean closed;
        private int failures;

        private long wakeMs = Long.MAX_VALUE;

        private @Nullable String failure;

        /**
         * A listed pack beyond the log's end. It may be this leader's own, if the log has grown.
         */
        private @Nullable PackName suspect;

        private @Nullable PackName conflict;
        private @Nullable PackName oldestLeft;

        private Sweep(String folder) {
            this.folder = folder;
        }

        /** Takes the partition's present offsets. Call it on every check. */
        public void advance(long committedFirst, long end) {
            synchronized (TierSweeper.this) {
                due |= committedFirst > first && identity.exists() && !wakesSoon();
                first = Math.max(first, committedFirst);
                logEnd = end;
                if (suspect != null) {
                    conflict = suspect.end() > end ? suspect : null;
                    suspect = null;
                }
                enqueue();
            }
        }

        /** Marks are a step apart, so an earlier round would only cost requests. */
        private boolean wakesSoon() {
            long leftMs = wakeMs - clock.millis();
            return !running && leftMs > 0 && leftMs <= deleteAfterMs / DeletionMarks.STEPS;
        }

        /** Sweeps once more, because an upload may have ended after the last listing. */
        public void again() {
            synchronized (TierSweeper.this) {
                due |= identity.exists();
                enqueue();
            }
        }

        /** Tells whether the sweep has no work before {@link #wakeMs()}. */
        public boolean isIdle() {
            synchronized (TierSweeper.this) {
                return !due && !running;
            }
        }

        /** Returns when waiting packs need a leader again, or {@link Long#MAX_VALUE}. */
        public long wakeMs() {
            synchronized (TierSweeper.this) {
                return wakeMs;
            }
        }

        /** Returns the first pack that the last round had to leave, or null. */
        public @Nullable PackName oldestLeft() {
            synchronized (TierSweeper.this) {
                return oldestLeft;
            }
        }

        public boolean isConflict() {
            synchronized (TierSweeper.this) {
                return conflict != null;
            }
        }

        /** Returns why expired packs stay, or null. */
        public @Nullable String problem() {
            synchronized (TierSweeper.this) {
                return conflict == null
                        ? failure
                        : "the pack "
                                + conflict.in(folder)
                                + " in "
                                + bucket.location()
                                + " ends beyond this log, so no pack is deleted; give a clone of this cluster its own copy of the tier, and move away the packs that a clone or a recovery has left";
            }
        }

        public void close() {
            synchronized (TierSweeper.this) {
                closed = true;
                queue.remove(this);
            }
        }

        private void enqueue() {
            if (due && first >= 0 && !running && !pausing && !closed && suspect == null) {
                queue.add(this);
                startRounds();
            }
        }

        private void wakeAt(long timeMs) {
            wakeMs = timeMs;
            if (!waiting && timeMs != Long.MAX_VALUE) {
                waiting = true;
                long leftMs = timeMs - clock.millis();
                timer.accept(
                        Math.clamp(leftMs, intervalMs, intervalMs * WAIT_INTERVALS),
                        this::lookAtClock);
            }
        }

        private void lookAtClock() {
            synchronized (TierSweeper.this) {
                boolean reached = clock.millis() >= wakeMs;
                waiting = false;
                due |= reached;
                wakeAt(reached || closed ? Long.MAX_VALUE : wakeMs);
                enqueue();
            }
        }

        private void pause() {
            pausing = true;
            timer.accept(
                    intervalMs * Math.clamp(failures, 1, LONGEST_PAUSE),
                    () -> {
                        synchronized (TierSweeper.this) {
                            pausing = false;
                            enqueue();
                        }
                    });
        }
    }

    private enum Ending {
        SWEPT,
        MORE,
        STOPPED
    }

    /** Looks for a conflict, and deletes one page, so that a long sweep does not hold up others. */
    private final class Round {
        private final Sweep sweep;
        private final FolderPass pass;
        private final long first;
        private final long logEnd;
        private long ripeEnd;

        Round(Sweep sweep) {
            this.sweep = sweep;
            this.first = sweep.first;
            this.logEnd = sweep.logEnd;
            this.ripeEnd = first;
            this.pass =
                    new FolderPass(
                            bucket, identity, sweep.folder, what -> end(Ending.STOPPED, what));
        }

        void start() {
            sweep.due = false;
            sweep.running = true;
            pass.checkIdentity(
                    () -> pass.list(PackName.after(sweep.folder, logEnd), this::searchConflict));
        }

        private void searchConflict(List<TierBucket.Entry> page) {
            PackName beyond = SweepPage.of(sweep.folder, FolderPass.names(page), logEnd).beyond();
            synchronized (TierSweeper.this) {
                if (beyond != null) {
                    sweep.suspect = beyond;
                    end(Ending.STOPPED, null);
                } else if (page.size() == FolderPass.PAGE) {
                    pass.list(page.getLast().name(), this::searchConflict);
                } else {
                    sweep.conflict = null;
                    afterMarks(() -> pass.list("", this::deleteExpired));
                }
            }
        }

        private void afterMarks(Runnable then) {
            if (deleteAfterMs == 0 || first == 0) {
                then.run();
                return;
            }
            String folder = DeletionMarks.folder(sweep.folder);
            var marks = new FolderPass(bucket, identity, folder, pass.failed());
            owner.awaitDeletion(
                    () -> marks.list("", page -> follow(marks, page, then)), pass.failed());
        }

        private void follow(FolderPass marks, List<TierBucket.Entry> page, Runnable then) {
            TierToken token = owner.token();
            DeletionMarks decided =
                    DeletionMarks.of(
                            marks.folder(),
                            FolderPass.names(page),
                            TierToken.claimsIn(token.number()),
                            first,
                            clock.millis(),
                            deleteAfterMs);
            ripeEnd = decided.ripeEnd();
            synchronized (TierSweeper.this) {
                sweep.wakeAt(decided.nextMs());
            }
            String added = decided.added();
            marks.delete(
                    decided.outdated(),
                    added == null ? then : () -> marks.put(added, token.content(), then));
        }

        private void deleteExpired(List<TierBucket.Entry> page) {
            SweepPage packs = SweepPage.of(sweep.folder, FolderPass.names(page), ripeEnd);
            synchronized (TierSweeper.this) {
                sweep.oldestLeft = SweepPage.of(sweep.folder, FolderPass.names(page), first).next();
            }
            boolean more = page.size() == FolderPass.PAGE && packs.beyond() == null;
            if (more && packs.below().isEmpty()) {
                pass.list(page.getLast().name(), this::deleteExpired);
            } else {
                pass.deletePacks(
                        owner, packs.below(), () -> end(more ? Ending.MORE : Ending.SWEPT, null));
            }
        }

        private void end(Ending ending, @Nullable String failure) {
            synchronized (TierSweeper.this) {
                rounds--;
                sweep.running = false;
                sweep.due |= ending != Ending.SWEPT;
                sweep.failure = failure;
                sweep.failures = ending == Ending.STOPPED ? sweep.failures + 1 : 0;
                if (ending == Ending.MORE) {
                    sweep.enqueue();
                } else if (!sweep.closed) {
                    sweep.pause();
                }
                startRounds();
            }
        }
    }
}
