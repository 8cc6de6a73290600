package io.hadron.control.transaction;

import io.hadron.control.session.Caller;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.core.model.Ending;
import io.hadron.core.transaction.Phase;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.TransactionLimits;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxListResponse;
import io.hadron.proto.wire.TxPart;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers operators and other processes about the transactions of one controller. Use it only in
 * the turn that returned it.
 */
public final class TransactionDesk {
    static final String MAJORITY = "a majority of its controller's replicas";

    private static final int LISTED = 1_000;
    private static final int LISTED_PARTICIPANTS = 5;

    private final TransactionTerm term;

    TransactionDesk(TransactionTerm term) {
        this.term = term;
    }

    public CommitGate gate() {
        return term.gate();
    }

    public KafkaDesk kafka() {
        return new KafkaDesk(term);
    }

    /** Returns the oldest unfinished transactions, each with its first participants. */
    public TxListResponse list() {
        Set<Long> ids = new LinkedHashSet<>(term.machine().committing());
        ids.removeAll(term.running().keySet()); // the commits of earlier terms come first
        ids.addAll(term.running().keySet());
        List<TxInfo> ofKafka = kafka().unfinished(LISTED_PARTICIPANTS);
        TxListResponse.Builder list =
                TxListResponse.newBuilder()
                        .setOmitted(Math.max(0, ids.size() + ofKafka.size() - LISTED));
        Stream.concat(
                        ids.stream().limit(LISTED).map(id -> info(id, LISTED_PARTICIPANTS).build()),
                        ofKafka.stream())
                .sorted(Comparator.comparingLong(TxInfo::getAgeMs).reversed())
                .limit(LISTED)
                .forEach(list::addTransactions);
        return list.build();
    }

    /**
     * Returns the caller whose open transaction or unused id {@link #settle} would end, or null. No
     * transaction stays open beyond its term, so owners need no log.
     */
    public @Nullable Caller ownerOfOpen(long id) {
        return term.ownerOfOpen(id);
    }

    /** Describes a transaction as it is now. */
    public void describe(long id, Reply<TxInfo> reply) {
        if (TransactionIds.isKafka(id)) {
            kafka().describe(id, reply);
            return;
        }
        when(term.machine().phase(id) != Phase.UNKNOWN, () -> answer(id, reply), reply);
    }

    /**
     * Rolls a transaction back if it is open, and waits for its decision otherwise. So the answer
     * is final.
     */
    public void settle(long id, String why, Reply<TxInfo> reply) {
        if (TransactionIds.isKafka(id)) {
            kafka().settle(id, reply);
            return;
        }
        term.rollBack(id, Ending.REVOKED, Failures.of(ErrorCode.TRANSACTION_ABORTED, why));
        Phase before = term.machine().phase(id);
        when(
                before != Phase.UNKNOWN && before != Phase.DECIDING,
                () -> {
                    if (before == Phase.UNKNOWN) {
                        reply.fail(unknown(id));
                    } else {
                        answer(id, reply);
                    }
                },
                reply);
    }

    private void when(boolean known, Runnable answer, Reply<TxInfo> reply) {
        if (known) {
            answer.run();
        } else {
            term.log().barrier(answer, () -> reply.fail(term.ended()));
        }
    }

    private void answer(long id, Reply<TxInfo> reply) {
        if (term.machine().phase(id) == Phase.UNKNOWN) {
            reply.fail(unknown(id));
        } else {
            TxInfo.Builder info = info(id, TransactionLimits.PARTICIPANTS);
            term.machine()
                    .parts(id)
                    .forEach(part ->
                            info.addParts(
                                    TxPart.newBuilder()
                                            .setGroup(part.group())
                                            .addAllBaseOffsets(part.baseOffsets())));
            reply.answer(info.build());
        }
    }

    static Failure unknown(long id) {
        return Failures.of(
                ErrorCode.UNKNOWN_TRANSACTION,
                "there is no transaction " + TransactionIds.text(id));
    }

    private TxInfo.Builder info(long id, int mostParticipants) {
        Phase phase = term.machine().phase(id);
        RunningTransaction running = term.running().get(id);
        TxInfo.Builder info =
                TxInfo.newBuilder()
                        .setId(id)
                        .setState(TxInfo.State.valueOf(phase.name()))
                        .setWaitsFor(waitsFor(id, phase, running));
        if (running != null) {
            info.setAgeMs(running.ageMs())
                    .setClient(running.client())
                    .setRecords(running.size().records())
                    .setAcks(running.size().acks());
        } else if (phase == Phase.COMMITTING) {
            info.setAgeMs(term.ageMs());
        }
        Collection<Long> participants =
                running == null ? term.machine().missing(id) : running.statements().participants();
        participants.stream()
                .limit(mostParticipants)
                .map(term::nameOf)
                .forEach(info::addParticipants);
        return info;
    }

    private String waitsFor(long id, Phase phase, @Nullable RunningTransaction running) {
        return switch (phase) {
            case OPEN ->
                    running == null || running.statements().held() == running.statements().size()
                            ? "its client"
                            : term.awaited(running.statements().group(running.statements().held()));
            case DECIDING -> MAJORITY;
            case COMMITTING -> term.awaited(term.machine().missing(id).getFirst());
            case COMMITTED, ROLLED_BACK, FORGOTTEN, UNKNOWN -> "";
        };
    }
}
