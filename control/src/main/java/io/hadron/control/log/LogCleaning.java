package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.batch.BatchView;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The access of key compaction to a {@link ReplicaLog}: its batches, its marks, and its other
 * replicas. Shard thread only.
 */
public final class LogCleaning {
    /**
     * A key of the log itself: the marks describe this copy, and must not travel with its state.
     */
    private static final byte[] MARKS = "rc".getBytes(StandardCharsets.US_ASCII);

    /** The keeper of a replica's marks. */
    public interface Listener {
        /** Handles a message of the present term. */
        void received(NodeId from, PeerMessage.Cleaning message);

        /** This leader is about to send the batches from an offset on. */
        void sending(NodeId to, long base);

        /** The current write holds another replica's batches up to an offset. */
        void arrived(long end);
    }

    private final ReplicaLog log;
    private final LogEffects effects;
    private final OtherReplicas others;
    private @Nullable LowMarkPoll lowMarks;
    private @Nullable Listener listener;
    private int passes;

    LogCleaning(LogEffects effects, OtherReplicas others) {
        this.log = effects.log();
        this.effects = effects;
        this.others = others;
    }

    /** Made at first use, since each idle partition would pay for it. */
    public LowMarkPoll lowMarks() {
        if (lowMarks == null) {
            lowMarks = new LowMarkPoll(effects, others);
        }
        return lowMarks;
    }

    public void listen(Listener keeper) {
        listener = keeper;
    }

    void sending(NodeId to, PeerMessage header) {
        if (listener != null && header instanceof PeerMessage.Entries entries) {
            listener.sending(to, entries.base());
        }
    }

    void arrived(long end) {
        if (listener != null) {
            listener.arrived(end);
        }
    }

    void received(NodeId from, PeerMessage.Cleaning message) {
        if (message.term() == LowMarkPoll.NO_TERM) {
            lowMarks().received(from, message);
        } else if (listener != null && message.term() == log.term()) {
            listener.received(from, message);
        }
    }

    public void query(NodeId to, PeerMessage.CleanQuery query) {
        effects.sender().query(to, query);
    }

    public void report(NodeId to, PeerMessage.CleanReport report) {
        effects.sender().send(to, report);
    }

    public static byte @Nullable [] marksIn(StoredState state) {
        return state.get(MARKS);
    }

    public void storeMarks(byte[] marks, Runnable durable) {
        log.shard().write(new StoreOp.PutState(log.group(), MARKS, marks), durable);
    }

    /**
     * Replaces committed batches. Returns false, and changes nothing, if a trim has overtaken the
     * first one.
     */
    public boolean replace(List<ByteBuffer> batches, Runnable durable) {
        if (BatchView.of(batches.getFirst(), 0).baseOffset() < log.lowMark()) {
            return false;
        }
        long last = BatchView.of(batches.getLast(), 0).lastOffset();
        writeAlone(
                new StoreOp.Replace(log.group(), batches),
                () -> {
                    if (log.tail().firstOffset() <= last) {
                        log.tail().close();
                    }
                    durable.run();
                });
        return true;
    }

    /**
     * Stores the size of the log below {@code end}, and outdates all batches that were read before.
     */
    public void endPass(long end, long bytes) {
        writeAlone(new StoreOp.SetSize(log.group(), end, bytes), () -> {});
        passes++;
    }

    /** Outdates all batches that were read before, since it is forgotten which were rolled back. */
    public void outdateReads() {
        passes++;
    }

    int passes() {
        return passes;
    }

    private void writeAlone(StoreOp op, Runnable durable) {
        Shard shard = log.shard();
        shard.cutWrite();
        shard.write(op, durable);
        shard.cutWrite();
    }
}
