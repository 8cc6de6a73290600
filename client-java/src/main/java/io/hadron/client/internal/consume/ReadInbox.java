package io.hadron.client.internal.consume;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.ReadMemory;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.wire.ReadOpened;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the records received by a reader, and keeps its position in each partition. Any thread.
 */
final class ReadInbox extends PushInbox<ReadPush, ReceivedMessage> {
    private static final long UNKNOWN = -1;

    private long[] positions;
    private long[] origins;
    private long[] committedEnds;

    /** The next offset to hand out, or -1, and the origin of the offset before it. */
    record Place(long offset, long originBefore) {}

    ReadInbox(int partitions) {
        origins = new long[partitions];
        positions = new long[partitions];
        committedEnds = new long[partitions];
        Arrays.fill(positions, UNKNOWN);
        Arrays.fill(committedEnds, UNKNOWN);
    }

    /** Adds partitions. */
    void grow(int partitions) {
        lock.lock();
        try {
            int before = positions.length;
            positions = Arrays.copyOf(positions, partitions);
            origins = Arrays.copyOf(origins, partitions);
            committedEnds = Arrays.copyOf(committedEnds, partitions);
            Arrays.fill(positions, before, partitions, UNKNOWN);
            Arrays.fill(committedEnds, before, partitions, UNKNOWN);
        } finally {
            lock.unlock();
        }
    }

    /** Forgets the position in a partition, since the stream was deleted and created again. */
    void forget(int index) {
        lock.lock();
        try {
            positions[index] = UNKNOWN;
            committedEnds[index] = UNKNOWN;
        } finally {
            lock.unlock();
        }
    }

    /** Notes the start position and the end of a newly opened partition. */
    void opened(int index, ReadOpened answer) {
        lock.lock();
        try {
            if (positions[index] == UNKNOWN) {
                positions[index] = answer.getOffset();
                origins[index] = answer.getOriginBefore();
            }
            // The end falls if the partition has lost records that were not handed out yet.
            committedEnds[index] = answer.getCommittedEnd();
        } finally {
            lock.unlock();
        }
    }

    /** Adds received batches. */
    void offer(ReadPush push) {
        lock.lock();
        try {
            if (ended == null) {
                int index = push.session().index();
                committedEnds[index] = Math.max(committedEnds[index], push.committedEnd());
                pushes.addLast(push);
                // The records are not counted before they are decoded.
                wakeAfterRead(push.session().loop(), Integer.MAX_VALUE);
            }
        } finally {
            lock.unlock();
        }
    }

    Place place(int index) {
        lock.lock();
        try {
            return new Place(positions[index], origins[index]);
        } finally {
            lock.unlock();
        }
    }

    boolean caughtUp() {
        lock.lock();
        try {
            skipEmpty();
            for (int i = 0; i < positions.length; i++) {
                if (positions[i] == UNKNOWN || positions[i] < committedEnds[i]) {
                    return false;
                }
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    @Nullable ReceivedMessage poll() {
        ReadPush push = skipEmpty();
        if (ended != null) {
            throw HadronException.of(
                    ended.fault(),
                    ended.getCause() instanceof ReadMemory.TooLarge batch ? batch : ended);
        }
        if (push == null) {
            return null;
        }
        ReceivedMessage message = push.take(codec);
        positions[push.session().index()] = message.offset() + 1;
        origins[push.session().index()] = message.originId();
        return message;
    }

    /** Returns the oldest push with an unread record, and removes finished pushes before it. */
    private @Nullable ReadPush skipEmpty() {
        while (true) {
            ReadPush push = pushes.peekFirst();
            if (push == null || ended != null) {
                return null;
            }
            if (push.session().isOpen()) {
                RecordView next = decode(push);
                if (next != null) {
                    return push;
                }
                int index = push.session().index();
                if (push.session().isOpen()) {
                    if (push.nextOffset() > positions[index]) {
                        positions[index] = push.nextOffset();
                        origins[index] = push.originAt(push.nextOffset() - 1);
                    }
                    finish(push);
                }
            }
            push.release();
            pushes.pollFirst();
        }
    }

    private void finish(ReadPush push) {
        ReadSession session = push.session();
        HadronException failure = push.failure();
        if (failure != null) {
            end(failure);
        } else if (push.shortage() == 0) {
            session.consumed(push.bytes());
        } else if (push.shortage() != ReadPush.TOO_LARGE) {
            session.starved(push.shortage());
        } else {
            int partition = session.source().partition();
            String place =
                    session.source().stream() + "/" + partition + "/" + positions[session.index()];
            end(
                    HadronException.of(
                            Fault.of(
                                            ErrorCode.BATCH_TOO_LARGE,
                                            "the batch at "
                                                    + place
                                                    + " is too large for this reader")
                                    .withAdvice(
                                            "Read it with the command line, or with a reader that shares no memory."),
                            new ReadMemory.TooLarge(partition)));
        }
    }

    private @Nullable RecordView decode(ReadPush push) {
        try {
            return push.peek(codec);
        } catch (BatchFormatException e) {
            push.session().damaged(e);
            return null;
        }
    }
}
