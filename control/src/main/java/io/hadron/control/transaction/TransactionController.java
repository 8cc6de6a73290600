package io.hadron.control.transaction;

import io.hadron.control.session.Feed;
import io.hadron.control.stream.PartitionListener;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.StreamServices;
import io.hadron.proto.wire.TxEnded;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.peer.TransactionMessage;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a transaction controller. Its log is a partition of the system stream, which
 * replicates it and keeps its state. This class runs a {@link TransactionTerm} while the partition
 * serves.
 *
 * <p>Shard thread only, unless a method says otherwise.
 */
public final class TransactionController implements PartitionListener {
    private final StreamController partition;
    private final StreamServices services;
    private volatile @Nullable TransactionTerm term;

    public TransactionController(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.services = services;
        partition.attach(this);
    }

    @Override
    public void advanced(long committedEnd, long firstOffset) {
        // No answer may be given before the decisions of all earlier terms are applied.
        if (term == null
                && partition.isServing()
                && partition.transactions().appliedEnd() >= partition.log().endOffset()) {
            term = new TransactionTerm(partition, services);
        }
    }

    @Override
    public void stopped() {
        TransactionTerm ended = term;
        term = null;
        if (ended != null) {
            ended.stop();
        }
    }

    /** Opens a channel and answers the client. Returns null if this replica does not lead. */
    public @Nullable TransactionChannel open(Feed<TxLease, TxEnded> feed) {
        TransactionTerm current = term;
        if (current == null) {
            feed.end(partition.notServing());
            return null;
        }
        return current.open(feed);
    }

    /** Takes the answers and questions of a participant. */
    public void received(TransactionMessage message) {
        TransactionTerm current = term;
        if (current != null) {
            current.received(message);
        }
    }

    /**
     * Returns the operations for clients without a channel, or null if this replica does not lead.
     */
    public @Nullable TransactionDesk desk() {
        TransactionTerm current = term;
        return current == null ? null : new TransactionDesk(current);
    }

    /** The number of transactions that were open at the last tick. Thread-safe. */
    public int openCount() {
        TransactionTerm current = term;
        return current == null ? 0 : current.openCount();
    }

    /** The age of the oldest open transaction at the last tick. Thread-safe. */
    public long oldestMs() {
        TransactionTerm current = term;
        return current == null ? 0 : current.oldestMs();
    }

    /** The number of Kafka's transactional ids at the last tick. Thread-safe. */
    public int kafkaIds() {
        TransactionTerm current = term;
        return current == null ? 0 : current.kafka().figures().ids();
    }

    /** The number of Kafka's transactions that no timeout will end. Thread-safe. */
    public int kafkaStuck() {
        TransactionTerm current = term;
        return current == null ? 0 : current.kafka().figures().stuck();
    }

    public StreamController partition() {
        return partition;
    }
}
