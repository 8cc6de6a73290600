package io.hadron.simulation.sabotage;

import io.hadron.control.log.ReplicaLog;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.core.replication.TermIndex;
import io.hadron.core.replication.TermKind;
import io.hadron.simulation.world.Crash;
import io.hadron.storage.Store;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;

/** Planted bugs in the handling of peer messages and in the log's own writes. */
public final class PeerSabotage {

    private final PlantedBug bug;
    private final Store store;
    private final LongPredicate leads;

    /**
     * @param leads whether this node is the designated leader of a group
     */
    public PeerSabotage(PlantedBug bug, Store store, LongPredicate leads) {
        this.bug = bug;
        this.store = store;
        this.leads = leads;
    }

    /**
     * Returns the message for the replica to handle, changed as the planted bug demands.
     *
     * @param answer sends a message back
     */
    public PeerMessage received(
            NodeId from,
            PeerMessage message,
            ReplicaLog log,
            BiConsumer<NodeId, PeerMessage> answer) {
        if (message.term() > log.term()) {
            newTerm(log);
        }
        return switch (bug) {
            case R2_LOWER_TERM_ACCEPTED -> raised(message, log.term());
            case R3_SERVES_OWN_LOG ->
                    message instanceof PeerMessage.Report report
                                    && leads.test(log.group())
                                    && !log.isServing()
                            ? new PeerMessage.Report(
                                    report.term(), report.session(), TermIndex.EMPTY, 0, 0, 0)
                            : message;
            case R5_NOTICE_COUNTS_AS_HELD -> {
                if (message instanceof PeerMessage.Entries entries) {
                    answer.accept(
                            from,
                            new PeerMessage.EntriesAck(
                                    entries.term(), entries.session(), log.summary().endOffset()));
                }
                yield message;
            }
            default -> message;
        };
    }

    /** Gives an old leader's message the current term. */
    private static PeerMessage raised(PeerMessage message, long term) {
        if (message.term() >= term) {
            return message;
        }
        return switch (message) {
            case PeerMessage.Entries e ->
                    new PeerMessage.Entries(
                            term,
                            e.session(),
                            e.prevTerm(),
                            e.entryTerm(),
                            e.base(),
                            e.end(),
                            e.committedEnd(),
                            e.lowMark(),
                            e.isMark() ? TermKind.BATCH : e.kind());
            case PeerMessage.CommitNotice n ->
                    new PeerMessage.CommitNotice(term, n.committedEnd(), n.lowMark());
            case PeerMessage.EntriesAck a ->
                    new PeerMessage.EntriesAck(term, a.session(), a.verifiedEnd());
            default -> message;
        };
    }

    /** Truncates the stored log when a higher term is first seen, then restarts the process. */
    public void newTerm(ReplicaLog log) {
        long end =
                switch (bug) {
                    case R6_CUTS_BY_COMMIT -> log.committedEnd();
                    case R6_CUTS_BELOW_COMMIT -> log.committedEnd() - 3;
                    default -> Long.MAX_VALUE;
                };
        long cut = Math.max(end, store.bounds(log.group()).lowMark());
        byte[] terms = store.getState(log.group(), StoredKey.TERMS.bytes());
        if (cut >= store.bounds(log.group()).end() || log.isServing() || terms == null) {
            return;
        }
        TermIndex index = TermIndex.decode(terms).cutTo(cut);
        store.submit(
                new StoreWrite(
                        List.of(
                                new StoreOp.TruncateSuffix(log.group(), cut),
                                new StoreOp.PutState(
                                        log.group(), StoredKey.TERMS.bytes(), index.encode())),
                        () -> {
                            throw new Crash(Crash.Kind.PROCESS, "cut");
                        }));
    }
}
