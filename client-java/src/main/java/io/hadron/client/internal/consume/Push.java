package io.hadron.client.internal.consume;

import io.hadron.client.internal.cluster.SuspectTurns;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.UnwrappedRecord;
import io.hadron.proto.wire.DeliveredRange;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Verdict;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages delivered by one frame: ranges of offsets, and the batches that contain them.
 * Records are decoded one by one under the lock of the {@link Inbox}.
 */
final class Push {
    /** A handler that hangs holds up the other suspects for this long. */
    private static final Duration LONGEST_TURN = Duration.ofMinutes(5);

    private final DeliverySession session;
    private final Delivery header;
    private final Origins origins;
    private final List<HeldBatch> batches;
    private final long arrivedNanos = System.nanoTime();
    private volatile SuspectTurns.@Nullable Turn turn;
    private int rangeIndex;
    private int batchIndex;
    private long nextOffset;

    Push(DeliverySession session, Delivery header, List<HeldBatch> batches) {
        this.session = session;
        this.header = header;
        this.origins = Origins.decode(header.getOrigins().asReadOnlyByteBuffer());
        this.batches = batches;
        this.nextOffset = header.getRangesCount() == 0 ? 0 : header.getRanges(0).getFirst();
    }

    DeliverySession session() {
        return session;
    }

    long delivery() {
        return header.getDelivery();
    }

    long term() {
        return header.getTerm();
    }

    long originAt(long offset) {
        return origins.at(offset);
    }

    long epoch() {
        return header.getEpoch();
    }

    /** Returns the number of messages. */
    int messages() {
        int sum = 0;
        for (DeliveredRange range : header.getRangesList()) {
            sum += range.getCount();
        }
        return sum;
    }

    /** Returns the time of arrival, as {@link System#nanoTime}. */
    long arrivedNanos() {
        return arrivedNanos;
    }

    /** Returns whether the messages may have been delivered before. */
    boolean again() {
        return header.getAgain();
    }

    /** Returns whether members have died with the only message of this push. */
    boolean isSuspect() {
        return header.getSuspect();
    }

    /** Identifies a suspect among all groups of the client. */
    String suspectId() {
        return session.source().stream()
                + "/"
                + session.source().partition()
                + "/"
                + header.getRanges(0).getFirst()
                + "/"
                + System.identityHashCode(session);
    }

    /** Asks for the turn of a suspect. Returns false while another one runs. */
    boolean beginTurn() {
        turn =
                session.transactions()
                        .lane()
                        .suspects()
                        .begin(SuspectTurns.PROCESS, suspectId(), LONGEST_TURN, this::isStale);
        return turn != null;
    }

    /** Lets the next suspect run. */
    void endTurn() {
        SuspectTurns.Turn own = turn;
        if (own != null) {
            own.end();
        }
    }

    long holdMs() {
        return header.getHoldMs();
    }

    /** Returns whether the group holds further messages back until it gets acks. */
    boolean hasBacklog() {
        return header.getBacklog();
    }

    /** Returns whether the messages have gone back to the group. */
    boolean isStale() {
        return !session.isOpen() || header.getEpoch() < session.epoch();
    }

    /**
     * Returns the next message; null after the last one.
     *
     * @throws BatchFormatException if a batch is damaged or a message is missing in the batches
     */
    @Nullable GroupDelivery next(BatchCodec codec) {
        while (rangeIndex < header.getRangesCount()) {
            DeliveredRange range = header.getRanges(rangeIndex);
            long end = range.getFirst() + range.getCount();
            if (nextOffset >= end) {
                rangeIndex++;
                if (rangeIndex < header.getRangesCount()) {
                    nextOffset = header.getRanges(rangeIndex).getFirst();
                }
                continue;
            }
            return take(range, codec);
        }
        return null;
    }

    /** Returns the undecoded messages to the group. Older nodes get them when the member leaves. */
    void giveBack() {
        if (isStale() || !session.knowsReturns()) {
            return;
        }
        for (; rangeIndex < header.getRangesCount(); rangeIndex++) {
            DeliveredRange range = header.getRanges(rangeIndex);
            long first = Math.max(range.getFirst(), nextOffset);
            int count = (int) (range.getFirst() + range.getCount() - first);
            if (count > 0) {
                session.settle(Settling.awaited(this, first, count, Verdict.RETURN));
            }
        }
    }

    /** Returns a record in the form that the application gets. */
    RecordView shown(RecordView record) {
        return header.getTyped() ? UnwrappedRecord.of(record, header.getUnwrapsAll()) : record;
    }

    private GroupDelivery take(DeliveredRange range, BatchCodec codec) {
        while (batchIndex < batches.size()) {
            HeldBatch batch = batches.get(batchIndex);
            RecordView record = batch.recordFrom(nextOffset, codec);
            if (record == null) {
                batchIndex++;
            } else if (record.offset() != nextOffset) {
                break;
            } else {
                nextOffset++;
                return new GroupDelivery(
                        this, batch.leaderEpoch(), shown(record), range.getAttempt());
            }
        }
        throw new BatchFormatException(
                io.hadron.proto.batch.BatchProblem.OFFSET,
                "offset " + nextOffset + " was announced, but no batch holds it");
    }
}
