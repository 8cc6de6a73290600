package io.hadron.control.log;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationEffect.ReadState;
import io.hadron.core.replication.ReplicationEffect.SendState;
import io.hadron.core.replication.ReplicationInput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a group's state, in parts, to replicas whose logs end below the low mark. Unconfirmed parts
 * are kept: after a reconnect the copy continues with them as soon as the other node asks again.
 * {@link StateCopies} limits the copies of a node. A copy is cancelled when its term ends or the
 * other node stops accepting parts. Shard thread only.
 */
final class StateSender {
    private static final Logger LOG = LoggerFactory.getLogger(StateSender.class);

    private static final long RETRY_MS = 50;

    /** After this many checks without progress the copy is cancelled. */
    private static final int ATTEMPTS = 4;

    private final ReplicaLog log;
    private final Shard shard;
    private final LogServices services;

    /** Nodes that wait for a state or are receiving it. */
    private final List<NodeId> asked = new ArrayList<>();

    private @Nullable StateCopy running;

    /** The machine's header for the state that is being offered; null if the machine declines. */
    private @Nullable SendState wanted;

    /** Which of the node's two places the running copy has. */
    private boolean sendsRows;

    private boolean closed;

    StateSender(ReplicaLog log, Shard shard, LogServices services) {
        this.log = log;
        this.shard = shard;
        this.services = services;
    }

    void read(ReadState read) {
        StateCopy now = running;
        if (!asked.contains(read.to())) {
            asked.add(read.to());
            begin(read);
        } else if (now != null && now.question.to().equals(read.to())) {
            if (now.cancelled) {
                now.next = read; // the cancelled copy ends soon, then this request starts
            } else if (now.isOffered) {
                shard.execute(() ->
                        goOn(
                                now,
                                read)); // deferred, because the machine is in the middle of a step
            }
        }
    }

    private void begin(ReadState read) {
        begin(read, !closed && !log.isCached() && log.rows().exist());
    }

    private void begin(ReadState read, boolean rows) {
        if (closed) {
            return;
        }
        if (running != null || !services.copies().maySend(rows)) {
            shard.schedule(RETRY_MS, () -> begin(read, rows));
            return;
        }
        sendsRows = rows;
        if (rows) {
            log.trimHold().keep(read.to(), log.lowMark());
        }
        StateCopy copy = new StateCopy(read, this, log, services);
        running = copy;
        services.catchUp().execute(copy);
        watch(copy, copy.confirmed, 0);
    }

    /**
     * Handles a repeated request, after a reconnect or in a new term. The current copy is continued
     * if it is still valid.
     */
    private void goOn(StateCopy copy, ReadState read) {
        if (running != copy) {
            read(read);
        } else if (read.term() != copy.question.term()) {
            beginAnew(copy, read);
        } else if (offer(copy)) {
            sendAgain(copy);
        } else {
            cancel(copy);
        }
    }

    /** After a reconnect, sends nothing to the node until it asks again. */
    void peerChanged(NodeId node) {
        StateCopy now = running;
        if (now != null && now.question.to().equals(node)) {
            now.header = null;
        }
    }

    private void beginAnew(StateCopy copy, ReadState read) {
        copy.next = read;
        cancel(copy);
    }

    /** Asks the machine whether to send this copy; returns false if not. */
    boolean offer(StateCopy copy) {
        if (closed) {
            return false;
        }
        if (copy.base() < log.lowMark() || copy.bank != log.rows().bank()) {
            beginAnew(copy, copy.question); // the snapshot does not include the latest trim
            return false;
        }
        wanted = null;
        log.step(
                new ReplicationInput.StateRead(
                        copy.question.to(), copy.question.term(), copy.base()));
        copy.header = wanted;
        copy.isOffered = wanted != null;
        return copy.isOffered;
    }

    /** Keeps the header that the machine provides for the offered state. */
    void send(SendState effect) {
        wanted = effect;
    }

    /** Sends a part that was just read. */
    void add(StateCopy copy, ByteBuffer part) {
        copy.unconfirmed.add(part);
        send(copy, part);
    }

    private void send(StateCopy copy, ByteBuffer part) {
        SendState to = copy.header;
        if (to != null && !closed) {
            services.peers()
                    .send(to.to(), log.group(), to.header(), List.of(new HeapPayload(part)));
            shard.afterTurn(services.flush());
        }
    }

    private void sendAgain(StateCopy copy) {
        copy.unconfirmed.forEach(part -> send(copy, part));
    }

    /** The other node confirms the number of parts that it has received. */
    void confirmed(NodeId from, long id, int parts) {
        StateCopy copy = running;
        if (copy == null || copy.cancelled || copy.id != id || !copy.question.to().equals(from)) {
            return;
        }
        if (parts < copy.confirmed) {
            beginAnew(
                    copy, copy.question); // the other node restarted, or dropped the parts after a
            // timeout
            return;
        }
        if (copy.confirm(parts)) {
            if (copy.hasRows) {
                log.trimHold().keep(from, copy.base());
            }
            log.step(new ReplicationInput.StateSending(from, copy.question.term()));
        }
        endIfDone(copy);
    }

    /** Cancels a copy that makes no progress, because it keeps a snapshot of the store open. */
    private void watch(StateCopy copy, int before, int idle) {
        shard.schedule(
                Math.max(1, services.peers().patienceMs() / ATTEMPTS),
                () -> {
                    if (running != copy || closed) {
                        return;
                    }
                    if (copy.confirmed > before || copy.unconfirmed.isEmpty()) {
                        watch(copy, copy.confirmed, 0);
                    } else if (idle + 1 < ATTEMPTS) {
                        if (services.peers().waitingBytes(copy.question.to()) == 0) {
                            sendAgain(copy); // the other node may have dropped them for lack of
                            // memory
                        }
                        watch(copy, before, idle + 1);
                    } else {
                        giveUp(copy);
                    }
                });
    }

    private void giveUp(StateCopy copy) {
        if (copy.header != null) {
            LOG.warn(
                    "control group {}: node {} does not accept the state that it requested; the"
                            + " state is sent again at the next request",
                    log.group(),
                    copy.question.to());
        }
        cancel(copy);
    }

    private void cancel(StateCopy copy) {
        copy.cancelled = true;
        endIfDone(copy);
    }

    /** The disk thread has finished reading. */
    void readEnd(StateCopy copy) {
        copy.isRead = true;
        endIfDone(copy);
    }

    private void endIfDone(StateCopy copy) {
        if (running != copy || !copy.isRead || !(copy.cancelled || copy.unconfirmed.isEmpty())) {
            return;
        }
        services.copies().sent(sendsRows);
        running = null;
        ReadState next = copy.next;
        if (next == null) {
            asked.remove(copy.question.to());
        } else {
            shard.schedule(RETRY_MS, () -> begin(next));
        }
    }

    /** Cancels the current copy if it belongs to another term. */
    void inTerm(long term) {
        StateCopy now = running;
        if (now != null && now.question.term() != term) {
            cancel(now);
        }
    }

    void close() {
        closed = true;
        log.trimHold().close();
        if (running != null) {
            cancel(running);
        }
    }
}
