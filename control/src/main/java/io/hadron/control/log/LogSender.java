package io.hadron.control.log;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.session.Payload;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.proto.batch.Lineage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a group's log entries to other replicas. Reads them from memory at once, or on a disk
 * thread, and sends them with the header that the replication machine provides. Shard thread only.
 */
final class LogSender {
    private static final Logger LOG = LoggerFactory.getLogger(LogSender.class);

    private static final long RETRY_MS = 50;
    private static final long FULL_RETRY_MS = 5;

    /** Held entries must not fill the push window: an awaited one would wait behind them. */
    static final int MOST_HELD = 16;

    private final ReplicaLog log;
    private final Shard shard;
    private final LogServices services;

    /** Reads of entries that are appended but neither in memory nor on disk yet. */
    private final List<ReplicationEffect.ReadEntries> early = new ArrayList<>();

    private final Deque<ReplicationEffect.ReadEntries> asked = new ArrayDeque<>(0);
    private List<StoredBatch> batches = List.of();
    private final ReadAhead ahead;
    private final StateSender states;
    private long heldEnd;
    private long awaitedEnd;
    private boolean busy;
    private boolean hasSent;
    private boolean closed;

    LogSender(ReplicaLog log, Shard shard, LogServices services) {
        this.log = log;
        this.shard = shard;
        this.services = services;
        this.ahead = new ReadAhead(log, shard, services);
        this.states = new StateSender(log, shard, services);
    }

    void send(NodeId to, PeerMessage message) {
        send(to, message, List.of());
    }

    /**
     * Sends a question whose answer depends on the committed end or the low mark. An idle log sends
     * its own notices late, and does not repeat lost ones for long.
     */
    void query(NodeId to, PeerMessage.CleanQuery query) {
        send(to, new PeerMessage.CommitNotice(log.term(), log.committedEnd(), log.lowMark()));
        send(to, query);
    }

    private void send(NodeId to, PeerMessage message, List<Payload> bytes) {
        services.held().accompanied(to);
        services.peers().send(to, log.group(), message, bytes);
        shard.afterTurn(services.flush());
    }

    /** Queues a read; {@link #read()} runs it after the current effects are done. */
    void ask(ReplicationEffect.ReadEntries read) {
        asked.add(read);
    }

    /** Runs the queued reads. */
    void read() {
        states.inTerm(log.term());
        ahead.inTerm(log.term());
        if (busy) {
            return; // the running loop handles the reads that were added
        }
        busy = true;
        ReplicationEffect.ReadEntries next;
        while ((next = asked.poll()) != null) {
            read(next);
        }
        busy = false;
    }

    private void read(ReplicationEffect.ReadEntries read) {
        if (!services.peers().hasRoom(read.to())) {
            again(read, FULL_RETRY_MS);
            return;
        }
        ahead.read(read, result -> done(read, Gaps.from(read.from(), result)));
    }

    private void done(ReplicationEffect.ReadEntries read, LogRead result) {
        switch (result) {
            case ReadResult.Batches found when found.batches().isEmpty() -> early.add(read);
            case ReadResult.Batches found
                    when found.batches().getFirst().baseOffset() < log.lowMark() -> {
                // The log was trimmed after the request, so the terms of these batches are no
                // longer known.
                found.batches().forEach(batch -> batch.payload().release());
                gone(read, log.lowMark());
            }
            case ReadResult.Batches found -> answer(read, found.batches());
            case LogRead.BelowLowMark below -> gone(read, below.lowMark());
            case ReadResult.Overloaded _ -> again(read, RETRY_MS);
            // The machine asks again when it gets no result for a while.
            case ReadResult.Damaged damaged ->
                    LOG.error(
                            "control group {}: cannot send the log to node {}:"
                                    + " the log is damaged at offset {}",
                            log.group(),
                            read.to(),
                            damaged.offset());
        }
    }

    private void gone(ReplicationEffect.ReadEntries read, long lowMark) {
        log.step(new ReplicationInput.EntriesGone(read.to(), read.term(), lowMark));
    }

    private void again(ReplicationEffect.ReadEntries read, long delayMs) {
        shard.schedule(
                delayMs,
                () -> {
                    if (!closed && read.term() == log.term()) {
                        read(read);
                    }
                });
    }

    /** More of the log is on disk: retries the reads that came too early. */
    void written() {
        if (!early.isEmpty()) {
            asked.addAll(early);
            early.clear();
            read();
        }
    }

    private void answer(ReplicationEffect.ReadEntries read, List<StoredBatch> found) {
        int bytes = Math.toIntExact(StoredBatch.bytes(found));
        boolean inLoop = busy;
        busy = true;
        batches = found;
        log.step(
                new ReplicationInput.EntriesRead(
                        read.to(),
                        read.term(),
                        found.getFirst().baseOffset(),
                        found.getLast().lastOffset() + 1,
                        bytes));
        batches.forEach(
                batch -> batch.payload().release()); // batches that the machine did not send
        batches = List.of();
        busy = inLoop;
        read();
    }

    /** Sends the batches that were just read, with the machine's header. */
    void sendEntries(ReplicationEffect.SendEntries effect) {
        List<Payload> bytes = new ArrayList<>(batches.size());
        Lineage lineage =
                log.originIndex()
                        .news(batches.getFirst().baseOffset(), batches.getLast().lastOffset() + 1);
        if (lineage != null) {
            bytes.add(new HeapPayload(lineage.toBatch()));
        }
        for (StoredBatch batch : batches) {
            bytes.add(batch.payload());
        }
        boolean canWait = canWait();
        batches = List.of();
        hasSent = true;
        if (canWait) {
            heldEnd = log.endOffset();
            services.peers().hold(effect.to(), log.group(), effect.header(), bytes);
            services.held().held(effect.to(), shard);
        } else {
            send(effect.to(), effect.header(), bytes);
        }
    }

    /** True for the newest entry of a consumer log, while no caller waits for its commit. */
    private boolean canWait() {
        if (log.isCached() || !log.isServing() || batches.size() != 1) {
            return false;
        }
        StoredBatch batch = batches.getFirst();
        long end = log.endOffset();
        return !batch.control()
                && batch.maxTimestamp() == ReplicaLog.PATIENT
                && batch.lastOffset() + 1 == end
                && end > Math.max(awaitedEnd, log.committedEnd())
                && end - log.committedEnd() <= MOST_HELD;
    }

    /** Sends the held entries, and holds none of those that are appended so far. */
    void hurry() {
        if (heldEnd > Math.max(awaitedEnd, log.committedEnd())) {
            services.held().release();
        }
        awaitedEnd = log.endOffset();
    }

    /** Whether entries were sent since the last call. */
    boolean hasSent() {
        boolean sent = hasSent;
        hasSent = false;
        return sent;
    }

    void readState(ReplicationEffect.ReadState read) {
        states.read(read);
    }

    void sendState(ReplicationEffect.SendState effect) {
        states.send(effect);
    }

    void confirmed(NodeId from, long copy, int parts) {
        states.confirmed(from, copy, parts);
    }

    void peerChanged(NodeId node) {
        states.peerChanged(node);
    }

    void close() {
        closed = true;
        states.close();
        ahead.close();
        early.clear();
        asked.clear();
    }
}
