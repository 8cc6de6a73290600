package io.hadron.operations.backup.run;

import io.hadron.client.HadronException;
import io.hadron.client.internal.admin.BackupSurvey;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.Copies;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.CopyReader;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.operations.Call;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.Coverage;
import io.hadron.operations.backup.format.PointWriter;
import io.hadron.proto.ErrorCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies many partitions up to given ends. The client's event loop receives and checks batches,
 * while the calling thread writes the earlier ones.
 */
final class CopyRound {
    private static final int MOST_READERS = 128;
    private static final int ALL_WINDOWS_BYTES = 32 << 20;
    private static final int LARGEST_WINDOW_BYTES = 16 << 20;

    /**
     * The outcome of a round.
     *
     * @param read the control groups of the partitions that had to be read
     * @param deleted whether one of them was deleted before its end
     */
    record Result(List<Long> read, boolean deleted) {}

    private final Call call;
    private final Copies source;
    private final PointWriter writer;
    private final LongConsumer copied;
    private final int windowBytes;
    private final boolean withIds;
    private final Deque<Reading> waiting = new ArrayDeque<>();
    private final Map<Reading, CopyReader> readers = new HashMap<>();

    /** The windows bound the bytes in this queue. */
    private final BlockingQueue<Runnable> news = new LinkedBlockingQueue<>();

    private boolean deleted;

    /** Names a partition that has waited for the tier since the last progress. */
    private volatile String tierWait = "";

    /** Event loop only. */
    private boolean toldOfTier;

    CopyRound(
            Call call,
            Copies source,
            BackupSurvey survey,
            PointWriter writer,
            LongConsumer copied) {
        this.call = call;
        this.source = source;
        this.writer = writer;
        this.copied = copied;
        this.withIds = Coverage.formatAt(survey.featureLevel()) > 1;
        long nodes =
                survey.leaders().values().stream()
                        .map(BackupSurvey.Leader::node)
                        .distinct()
                        .count();
        this.windowBytes =
                Math.clamp(ALL_WINDOWS_BYTES / Math.max(1, nodes), 1, LARGEST_WINDOW_BYTES);
    }

    void add(PartitionCopy copy, PartitionEnd end, long until) throws InterruptedException {
        for (CopyRequest hole : copy.takeProbes(end)) {
            if (DamageProbe.isMended(source, copy.stream(), hole, call.timeout())) {
                restart(copy, end, "its damaged offsets are mended or given up");
                break;
            }
        }
        if (end.settledEnd() < copy.settledEnd()) {
            restart(copy, end, "its log is shorter than the backup");
        }
        if (copy.settledEnd() < until || !copy.isProvenIn(end.term())) {
            waiting.add(new Reading(copy, end, until));
        }
    }

    private void restart(PartitionCopy copy, PartitionEnd end, String why) {
        if (end.lowMark() < copy.settledEnd()) {
            call.say(copy + " is copied anew: " + why);
        }
        copy.restart(why);
    }

    /** Copies all partitions, except those that are deleted meanwhile. */
    Result run() throws InterruptedException {
        List<Long> read = waiting.stream().map(reading -> reading.copy.group()).toList();
        try {
            while (!waiting.isEmpty() || !readers.isEmpty()) {
                while (!waiting.isEmpty() && readers.size() < MOST_READERS) {
                    waiting.remove().open();
                }
                Runnable next = news.poll(call.timeout().toMillis(), TimeUnit.MILLISECONDS);
                if (next == null) {
                    throw tierWait.isEmpty()
                            ? readers.keySet().iterator().next().stalled()
                            : CutAttempt.spoiled(tierWait);
                }
                next.run();
            }
            return new Result(read, deleted);
        } finally {
            readers.values().forEach(CopyReader::close);
        }
    }

    private final class Reading implements CopyListener {
        private final PartitionCopy copy;
        private final PartitionEnd end;
        private final long from;
        private final long until;
        private final boolean provenBefore;
        private volatile @Nullable HadronException trouble;

        private Reading(PartitionCopy copy, PartitionEnd end, long until) {
            this.copy = copy;
            this.end = end;
            this.from = copy.settledEnd();
            this.until = until;
            this.provenBefore = copy.isProvenIn(end.term());
        }

        private void open() {
            CopyRequest request = copy.request(until);
            readers.put(
                    this,
                    source.read(
                            copy.stream(),
                            withIds ? request.withIds() : request,
                            windowBytes,
                            this));
        }

        private void close() {
            Objects.requireNonNull(readers.remove(this)).close();
        }

        private void later(Runnable action) {
            news.add(() -> {
                if (readers.containsKey(this)) {
                    action.run();
                }
            });
        }

        @Override
        public void opened(String unproven) {
            boolean first = trouble == null;
            // A leader that accepts and then fails, again and again, must not count as progress.
            if (!unproven.isEmpty() && !(first && provenBefore)) {
                later(() -> again(unproven));
            } else if (from == until) {
                later(this::finish);
            }
        }

        @Override
        public void pushed(CopiedPart part) {
            if (part.batches().hasRemaining()) {
                tierWait = "";
                later(() -> write(part));
            } else if (!part.source().tierWait().isEmpty()) {
                tierWait = copy + " waits for the tier: " + part.source().tierWait();
                if (!toldOfTier) {
                    toldOfTier = true;
                    String notice = tierWait + ".";
                    later(() -> call.say(notice));
                }
            }
        }

        private void write(CopiedPart part) {
            if (!end.isKnownIn(part.source().term())) {
                throw CutAttempt.spoiled(copy + " was read from a former leader");
            }
            CopiedPart.Damage damage = part.damage();
            if (damage != null && !copy.hasDamage()) {
                call.say("warning: " + copy + " is damaged: " + damage.cause() + ".");
            }
            copy.write(part, end, until, writer);
            copied.accept(part.batches().remaining());
            part.done().run();
            if (part.next() >= until) {
                finish();
            }
        }

        private void finish() {
            copy.provenIn(end.term());
            close();
        }

        private void again(String why) {
            close();
            restart(copy, end, why);
            waiting.add(new Reading(copy, end, until));
        }

        @Override
        public void interrupted(HadronException why) {
            trouble = why;
        }

        @Override
        public void failed(HadronException why) {
            later(() -> {
                if (why.code() == ErrorCode.COPY_DIVERGED || why.code() == ErrorCode.COPY_STALE) {
                    again(why.fault().message());
                } else if (why instanceof HadronException.NotFound) {
                    deleted = true;
                    close();
                } else if (why.code() == ErrorCode.STORAGE_DAMAGED) {
                    // A node of 1.2 cannot pass damage, which must not end the backups of others.
                    throw Culprits.blame(
                            copy.stream(),
                            OperationFailure.failed(why.fault().message(), why.advice()));
                } else {
                    throw why;
                }
            });
        }

        private OperationFailure stalled() {
            HadronException cause = trouble;
            return CutAttempt.spoiled(
                    copy
                            + " cannot be read: "
                            + (cause == null
                                    ? "its leader sends nothing"
                                    : cause.fault().message()));
        }
    }
}
