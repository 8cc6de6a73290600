package io.hadron.control.copy;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.control.stream.PartitionReader;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyOpened;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Failure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Pushes a partition to a copy during one term, after the check of the copy's proof. Shard thread
 * only, except the constructor.
 */
public final class CopyPushChannel implements PartitionReader {
    private static final long RETRY_MS = 50;
    private static final long BEAT_MS = 1_000;
    private static final int PUSH_BYTES = 1 << 20;
    private static final int LARGEST_WINDOW = 32 << 20;
    private static final long MAX_PENDING_BYTES = 4L << 20;

    private final StreamController partition;
    private final Feed<CopyOpened, CopyPush> feed;
    private final CopyWindow window;
    private final SuccessorCheck terms;
    private final Continuity proof;
    private final long lastOrigin;
    private final CopyCursor cursor;
    private final int windowBytes;
    private final int stepBytes;
    private final Runnable wake;
    private final Runnable granted;
    private final Team team;
    private final boolean passesDamage;
    private long term;

    /** The part of the window that a read takes; more than a step before a large batch. */
    private long claim;

    private int readBytes;
    private long unreturned;

    /** Whether the channel has a step of {@link CopyWindow#downloads}. */
    private boolean downloading;

    /** Why the last read has brought nothing from the tier; empty = no such read. */
    private String tierWait = "";

    /** Whether exactly one callback is due that will resume the channel. */
    private boolean waiting = true;

    private boolean pumping;
    private boolean open;
    private boolean closed;

    /**
     * Prepares the channel.
     *
     * @throws IllegalArgumentException if the request is malformed
     */
    public CopyPushChannel(
            StreamController partition,
            CopyOpenRequest request,
            Feed<CopyOpened, CopyPush> feed,
            CopyWindow window,
            SuccessorCheck terms) {
        this.partition = partition;
        this.feed = feed;
        this.window = window;
        this.terms = terms;
        this.team = Team.of(feed.caller().identity());
        this.passesDamage = request.getPassesDamage();
        this.proof = Continuity.decode(request.getProof().toByteArray());
        this.lastOrigin =
                request.getLastOrigin() == 0 ? proof.lastOrigin() : request.getLastOrigin();
        this.cursor = new CopyCursor(partition, request, proof);
        this.windowBytes =
                request.getWindowBytes() <= 0
                        ? LARGEST_WINDOW
                        : Math.clamp(request.getWindowBytes(), 2, LARGEST_WINDOW);
        this.stepBytes = Math.min(PUSH_BYTES, windowBytes / 2);
        this.claim = stepBytes;
        this.wake = () -> partition.shard().execute(this::dataArrived);
        this.granted = () -> partition.shard().execute(this::read);
    }

    /** Checks the proof, answers the request that opened the channel, and starts to push. */
    public void start() {
        term = partition.log().term();
        if (isInTerm()) {
            new ContinuityCheck(
                            partition,
                            proof,
                            lastOrigin,
                            team,
                            Reply.of(this::checked, this::unchecked))
                    .start(terms);
        }
    }

    /** Damage that prevents the check leaves the proof unproven. An empty copy needs none. */
    private void unchecked(Failure failure) {
        if (passesDamage && failure.getCode() == ErrorCode.STORAGE_DAMAGED.number()) {
            checked(proof.end() == 0 ? "" : failure.getMessage());
        } else {
            failed(failure);
        }
    }

    private void checked(String unproven) {
        if (mayPush()) {
            open = true;
            feed.opened(CopyOpened.newBuilder().setUnproven(unproven).build());
            beat();
            dataArrived();
        }
    }

    /** Takes back the bytes of pushes that the copy has stored. */
    public void grant(long bytes) {
        long returned = Math.clamp(bytes, 0, unreturned);
        unreturned -= returned;
        window.giveBack(returned);
        pump();
    }

    /** Stops pushing, because the client closed the channel or disconnected. */
    public void close() {
        if (open) {
            stop();
        } else {
            failed(Failures.of(ErrorCode.UNKNOWN_CHANNEL, "closed before it was open"));
        }
    }

    private void stop() {
        closed = true;
        partition.watchers().stopWaiting(this);
        window.withdraw(granted);
        endDownload();
        grant(unreturned);
    }

    @Override
    public void failed(Failure failure) {
        if (!closed) {
            stop();
            feed.end(failure);
        }
    }

    private boolean isInTerm() {
        if (!closed && !(partition.isServing() && partition.log().term() == term)) {
            failed(partition.notServing());
        }
        return !closed;
    }

    private boolean mayPush() {
        if (isInTerm()) {
            Failure refusal = cursor.kindRefusal();
            refusal = refusal == null ? cursor.staleness() : refusal;
            if (refusal != null) {
                failed(refusal);
            }
        }
        return !closed;
    }

    /** All channels beat at the full second, so their pushes share a turn and a write. */
    private void beat() {
        if (mayPush()) {
            // A slow line may hold the whole window. Quiet partitions must not look silent then.
            if (feed.pendingBytes() <= windowBytes + MAX_PENDING_BYTES) {
                feed.push(cursor.pass(cursor.nothing(), tierWait), List.of());
            }
            long nowMs = TimeUnit.NANOSECONDS.toMillis(partition.shard().nanoTime());
            partition.shard().schedule(BEAT_MS - Math.floorMod(nowMs, BEAT_MS), this::beat);
        }
    }

    @Override
    public void dataArrived() {
        waiting = false;
        pump();
    }

    private void pump() {
        if (pumping) {
            return;
        }
        pumping = true;
        while (!waiting && unreturned < windowBytes / 2 && mayPush()) {
            waiting = true;
            if (!cursor.hasMore()) {
                partition.watchers().awaitData(this);
            } else if (feed.pendingBytes() > MAX_PENDING_BYTES) {
                feed.onWritable(wake);
            } else if (cursor.isInLoss()) {
                waiting = false;
                push(cursor.overLoss());
            } else {
                readBytes = (int) Math.min(stepBytes, feed.quotaBytes(wake));
                if (readBytes > 0) {
                    beginRead();
                }
            }
        }
        pumping = false;
    }

    private void beginRead() {
        if (!cursor.isInTier()) {
            claimWindow();
        } else if (window.downloads()
                .take(
                        stepBytes,
                        windowBytes / 2,
                        () -> partition.shard().execute(this::download))) {
            download();
        }
    }

    private void download() {
        downloading = true;
        if (closed) {
            endDownload();
        } else {
            claimWindow();
        }
    }

    private void endDownload() {
        if (downloading) {
            downloading = false;
            window.downloads().giveBack(stepBytes);
        }
    }

    private void claimWindow() {
        if (window.take(claim, windowBytes, granted)) {
            read();
        }
    }

    private void read() {
        if (isInTerm()) {
            cursor.read(readBytes, team, this::found);
        } else {
            window.giveBack(claim);
        }
    }

    private void found(ReadResult result) {
        long claimed = claim;
        waiting = false;
        switch (result) {
            case ReadResult.Batches(List<StoredBatch> batches) when !batches.isEmpty() -> {
                // A trim during the read may have forgotten which batches were rolled back.
                if (mayPush() && !cursor.isInLoss()) {
                    offer(cursor.over(batches));
                }
                batches.forEach(batch -> batch.payload().release());
            }
            case ReadResult.Batches _, ReadResult.Overloaded _, ReadResult.Deleted _ -> {
                waiting = true;
                partition.shard().schedule(RETRY_MS, this::dataArrived);
            }
            case ReadResult.TierWait(String what) -> tierWait = what;
            case ReadResult.Damaged damaged when passesDamage -> pass(damaged);
            case ReadResult.Damaged(long offset, _, _)
                    when cursor.isInTier() && offset < partition.firstOffset() ->
                    awaitTrim();
            case ReadResult.Damaged(long offset, _, String what) when cursor.isInTier() ->
                    failed(Failures.tierDamaged(partition.place(), offset, what));
            case ReadResult.Damaged(long offset, _, String what) ->
                    failed(
                            Failures.of(
                                    ErrorCode.STORAGE_DAMAGED,
                                    partition.place() + " at offset " + offset + ": " + what));
        }
        window.giveBack(claimed);
        endDownload();
        pump();
    }

    /**
     * The trim of a dense partition is answered before its batches go, so a copy can meet damage in
     * deleted records. They go soon, unless the batch with the first offset is damaged too.
     */
    private void awaitTrim() {
        waiting = true;
        tierWait = "a trim is about to delete its damaged records";
        boolean _ =
                partition.read(
                        partition.firstOffset(),
                        1,
                        team,
                        result -> {
                            if (result instanceof ReadResult.Batches(List<StoredBatch> batches)) {
                                batches.forEach(batch -> batch.payload().release());
                            } else if (result
                                            instanceof
                                            ReadResult.Damaged(long offset, _, String what)
                                    && partition.isTiered(offset)) {
                                failed(Failures.tierDamaged(partition.place(), offset, what));
                            }
                            partition.shard().schedule(RETRY_MS, this::dataArrived);
                        });
    }

    private void pass(ReadResult.Damaged damaged) {
        if (mayPush() && !cursor.isInLoss()) {
            CopyCursor.Step step = cursor.overDamage(damaged.end());
            push(
                    step,
                    CopyPush.newBuilder()
                            .setDamagedEnd(cursor.lossEnd())
                            .setDamage(damaged.what())
                            .build());
        }
    }

    private void offer(CopyCursor.Step step) {
        if (step.batches().isEmpty()) {
            failed(cursor.misfit());
        } else if (step.bytes() > 2 * claim) {
            claim = step.bytes();
            step.batches().forEach(Payload::release);
        } else {
            claim = Math.max(stepBytes, step.bytes());
            push(step);
        }
    }

    private void push(CopyCursor.Step step) {
        push(step, null);
    }

    private void push(CopyCursor.Step step, @Nullable CopyPush damage) {
        long bytes = step.bytes();
        unreturned += bytes;
        window.giveBack(-bytes);
        if (!SystemStreams.contains(partition.place().name())) {
            partition.traffic().delivered(partition.place().stream(), step.records(), bytes);
        }
        tierWait = "";
        CopyPush header = cursor.pass(step, tierWait);
        feed.push(
                damage == null ? header : header.toBuilder().mergeFrom(damage).build(),
                step.batches());
    }
}
