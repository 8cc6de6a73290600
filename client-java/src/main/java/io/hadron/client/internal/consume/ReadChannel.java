package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.internal.cluster.Route;
import io.hadron.client.internal.cluster.Starts;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.ReadOpenRequest;
import io.hadron.proto.wire.ReadOpened;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one partition open for reading. When the session ends, it opens a new one at the same
 * position. Runs on the event loop.
 */
final class ReadChannel extends PartitionChannel<ReadSession> {
    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.client");
    private static final int MAX_DAMAGED = 5;
    private static final long LONGEST_MEMORY_WAIT_MS = 500;

    private final StreamReader owner;
    private final int index;
    private final int creditBytes;
    private StartAt start;
    private @Nullable Long originBefore;
    private long group;
    private ReadAccount.@Nullable Loan prepaid;
    private int damaged;

    /**
     * Creates a channel for one partition.
     *
     * @param index position in the reader's list of partitions
     * @param start first position to read
     */
    ReadChannel(StreamReader owner, int index, int partition, int creditBytes, StartAt start) {
        super(owner, owner.stream(), partition);
        this.start = start;
        this.originBefore = owner.expectedOrigin(partition);
        this.owner = owner;
        this.index = index;
        this.creditBytes = creditBytes;
    }

    int index() {
        return index;
    }

    int creditBytes() {
        return creditBytes;
    }

    ReadInbox inbox() {
        return owner.inbox();
    }

    void passed(long from, long end) {
        owner.lostOffsets().merge(from, end, Math::max);
    }

    void undecided(io.hadron.proto.wire.ReadPush push) {
        owner.undecided(source().partition(), push);
    }

    @Override
    public void found(Route route) {
        if (needsLeader() && !owner.endsIfReplaced()) {
            readFrom(route);
        }
    }

    private void readFrom(Route route) {
        ReadSession next = new ReadSession(this, route.connection());
        boolean replaced = group != 0 && group != route.group();
        if (replaced && inbox().place(index).originBefore() == 0) {
            startAnew();
        }
        ReadInbox.Place place = inbox().place(index);
        boolean resumes = place.offset() >= 0;
        StartAt from = resumes ? StartAt.offset(place.offset()) : start;
        ReadOpenRequest.Builder request =
                ReadOpenRequest.newBuilder()
                        .setGroup(route.group())
                        .setStart(Starts.wire(from))
                        .setCreditBytes(creditBytes)
                        .setSkipUndecided(owner.skipsUndecided())
                        .setWithAddressed(owner.withAddressed());
        if (resumes) {
            request.setOriginBefore(place.originBefore());
        } else if (originBefore != null) {
            request.setOriginBefore(originBefore);
        }
        Greeting greeting =
                frame -> {
                    ReadOpened opened = frame.header(ReadOpened.parser());
                    group = route.group();
                    next.setStreamNames(opened.getStreamNamesList());
                    inbox().opened(index, opened);
                };
        Consumer<HadronException> refused =
                error -> {
                    if (replaced && resumes && error.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
                        readReplacement();
                    } else {
                        notOpened(error);
                    }
                };
        open(route, Method.READ_OPEN, request.build(), next, greeting, refused);
    }

    /**
     * A restored stream has the reader's last record. Any other replacement is read as a new
     * stream.
     */
    private void readReplacement() {
        owner.lane()
                .notices()
                .tell(
                        source().stream()
                                + "/"
                                + source().partition()
                                + " was replaced, and lacks the last record that was read; reading begins anew");
        startAnew();
        start();
    }

    private void startAnew() {
        inbox().forget(index);
        start = owner.startOfNew();
        originBefore = null;
    }

    @Override
    void opened() {
        owner.opened(index);
    }

    @Override
    boolean survives(HadronException loss) {
        LOG.debug("lost the reader of {}/{}: {}", source().stream(), source().partition(), loss);
        return (loss.code() == ErrorCode.CORRUPT_BATCH && ++damaged <= MAX_DAMAGED)
                || loss.retryable();
    }

    /** Returns the loan for the next push; null = the reader shares no memory. */
    ReadAccount.@Nullable Loan loan() {
        ReadAccount.Loan paid = prepaid;
        prepaid = null;
        return paid == null ? owner.loan() : paid;
    }

    /**
     * Opens a new session once it has the memory that the old one has lacked, so the batch does not
     * travel in vain again.
     */
    void starved(ReadSession ended, long bytes) {
        if (session() == ended) {
            suspend();
            awaitMemory(Objects.requireNonNull(loan()), bytes, 2);
        }
    }

    private void awaitMemory(ReadAccount.Loan loan, long bytes, long waitMs) {
        if (loan.covers(bytes)) {
            prepaid = loan;
            start();
        } else if (!isClosed()) {
            owner.lane()
                    .later(
                            waitMs,
                            () ->
                                    awaitMemory(
                                            loan,
                                            bytes,
                                            Math.min(LONGEST_MEMORY_WAIT_MS, 2 * waitMs)));
        }
    }

    void close() {
        stop().ifPresent(ReadSession::close);
    }
}
