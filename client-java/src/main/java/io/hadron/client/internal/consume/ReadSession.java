package io.hadron.client.internal.consume;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.frame.FrameException;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One open channel of a reader on one partition. Unless noted otherwise, methods run on the event
 * loop.
 */
final class ReadSession implements PartitionChannel.LeaderSession {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** The objects of a push, beside its frame. */
    private static final int PUSH_BYTES = 256;

    private final ReadChannel owner;
    private final Connection connection;
    private final AtomicInteger credit = new AtomicInteger();
    private long channel;
    private ReadAccount.@Nullable Loan arriving;
    private boolean channelClosed;
    private volatile boolean open = true;
    private volatile List<String> streamNames = List.of();

    ReadSession(ReadChannel owner, Connection connection) {
        this.owner = owner;
        this.connection = connection;
    }

    @Override
    public void channel(long id) {
        channel = id;
    }

    void setStreamNames(List<String> names) {
        streamNames = List.copyOf(names);
    }

    /** The stream's names in addresses; none = the reader marks no record. Any thread. */
    List<String> streamNames() {
        return streamNames;
    }

    /** Any thread. */
    boolean isOpen() {
        return open;
    }

    EventLoop loop() {
        return connection.loop();
    }

    /** Any thread. */
    int index() {
        return owner.index();
    }

    /** Any thread. */
    ReceivedMessage.Source source() {
        return owner.source();
    }

    /**
     * After a refusal the earlier pushes stay valid. The inbox acts on it when it has handed them
     * out.
     */
    @Override
    public boolean admits(int frameBytes) {
        ReadAccount.Loan loan = owner.loan();
        if (loan == null) {
            return true;
        }
        long needed =
                frameBytes > loan.largestBatch() ? ReadPush.TOO_LARGE : frameBytes + PUSH_BYTES;
        if (needed != ReadPush.TOO_LARGE && loan.covers(needed)) {
            arriving = loan;
            return true;
        }
        loan.release();
        closeChannel();
        owner.inbox().offer(ReadPush.refused(this, needed));
        return false;
    }

    @Override
    public void pushed(Frame frame) throws FrameException {
        if (arriving == null && !admits(frame.bytes().limit())) {
            return;
        }
        io.hadron.proto.wire.ReadPush header = frame.header(io.hadron.proto.wire.ReadPush.parser());
        if (header.getLostEnd() > 0) {
            owner.passed(header.getOffset(), header.getLostEnd());
            owner.tell(header.getWait());
        } else {
            owner.noteWait(header.getWait());
        }
        if (!header.getWait().isEmpty()) {
            releaseArriving();
            return;
        }
        if (header.getTransaction() != 0) {
            owner.undecided(header);
        }
        List<HeldBatch> batches;
        try {
            batches = HeldBatch.in(frame.bytes(), frame.payloadStart());
        } catch (BatchFormatException e) {
            throw new FrameException("a push with " + e.getMessage());
        }
        owner.inbox().offer(new ReadPush(this, header, batches, frame.payloadBytes(), arriving));
        arriving = null;
    }

    @Override
    public void ended(HadronException why) {
        releaseArriving();
        if (open && why.code() == ErrorCode.STORAGE_DAMAGED) {
            // The node reads ahead, and the application may need only the records before the
            // damage.
            channelClosed = true;
            owner.inbox().offer(ReadPush.failed(this, why));
        } else if (open) {
            open = false;
            owner.lost(this, why);
        }
    }

    /**
     * Notes that the application has read this many bytes. Requests more data when a quarter of the
     * credit is used. Any thread.
     */
    void consumed(int bytes) {
        int given = credit.addAndGet(bytes);
        if (given >= owner.creditBytes() / 4 && credit.compareAndSet(given, 0)) {
            connection
                    .loop()
                    .execute(() -> {
                        if (open && !channelClosed) {
                            connection.credit(channel, given);
                        }
                    });
        }
    }

    /**
     * Ends the session after a batch arrived damaged: only a new session sends the batch again. Any
     * thread.
     */
    void damaged(BatchFormatException problem) {
        boolean wasOpen = open;
        open = false;
        if (wasOpen) {
            connection
                    .loop()
                    .execute(() -> {
                        closeChannel();
                        owner.lost(
                                this,
                                HadronException.of(
                                        Fault.of(ErrorCode.CORRUPT_BATCH, problem.detail()),
                                        problem));
                    });
        }
    }

    /** Ends the session from this side, since the node does not. */
    @Override
    public void abandon(HadronException why) {
        if (open) {
            closeChannel();
            ended(why);
        }
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            closeChannel();
        }
    }

    /** Ends the session, since there is no memory for its next batch. Any thread. */
    void starved(long neededBytes) {
        open = false;
        connection
                .loop()
                .execute(() -> {
                    closeChannel();
                    owner.starved(this, neededBytes);
                });
    }

    private void closeChannel() {
        releaseArriving();
        if (!channelClosed) {
            channelClosed = true;
            connection.closeChannel(channel, CLOSE_TIMEOUT, () -> {});
        }
    }

    private void releaseArriving() {
        if (arriving != null) {
            arriving.release();
            arriving = null;
        }
    }
}
