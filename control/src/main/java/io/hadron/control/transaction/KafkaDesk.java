package io.hadron.control.transaction;

import io.hadron.control.session.Reply;
import io.hadron.core.transaction.kafka.KafkaMachine;
import io.hadron.core.transaction.kafka.KafkaOutcome;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.core.transaction.kafka.Leftovers.Leftover;
import io.hadron.core.transaction.kafka.ProducerRow;
import io.hadron.proto.TransactionLimits;
import io.hadron.proto.wire.TxInfo;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers clients and operators about Kafka's transactions in one controller. Use it only in the
 * turn that returned it.
 */
public final class KafkaDesk {
    private static final int SHOWN_CHARACTERS = 200;

    private final TransactionTerm term;
    private final KafkaMachine machine;

    KafkaDesk(TransactionTerm term) {
        this.term = term;
        this.machine = term.kafka().machine();
    }

    /** The reply fails if the term ends first; the request may then have taken effect. */
    public void request(KafkaRequest request, Reply<KafkaOutcome> reply) {
        term.kafka().request(request, reply);
    }

    /** Returns the row of a transactional id if it has one, or all rows for null. */
    public void rows(@Nullable String transactionalId, Reply<List<ProducerRow>> reply) {
        List<ProducerRow> rows =
                transactionalId == null
                        ? machine.rows()
                        : Stream.ofNullable(machine.row(transactionalId)).toList();
        term.kafka().afterCommit(reply, () -> reply.answer(rows));
    }

    /** Returns the leftovers and the unfinished transactions. */
    List<TxInfo> unfinished(int mostParticipants) {
        return Stream.concat(
                        machine.leftovers().all().stream()
                                .map(leftover -> info(leftover, mostParticipants)),
                        machine.unfinished().stream().map(row -> info(row, mostParticipants)))
                .toList();
    }

    /** Describes the unfinished transaction of a producer id, or else its last one. */
    void describe(long id, Reply<TxInfo> reply) {
        TxInfo info = find(id);
        if (info == null) {
            reply.fail(TransactionDesk.unknown(id));
        } else if (info.getWaitsFor().isEmpty()) {
            term.kafka().afterCommit(reply, () -> reply.answer(info));
        } else {
            reply.answer(info);
        }
    }

    /** Aborts the open transaction of a producer id, or reports the outcome of its last one. */
    void settle(long id, Reply<TxInfo> reply) {
        TxInfo before = find(id);
        if (before == null) {
            reply.fail(TransactionDesk.unknown(id));
            return;
        }
        ProducerRow row = machine.rowOfProducer(id);
        TxInfo.State state =
                machine.abort(id) || row == null ? TxInfo.State.ROLLED_BACK : outcome(row);
        term.kafka()
                .afterCommit(
                        reply,
                        () ->
                                reply.answer(
                                        before.toBuilder()
                                                .setState(state)
                                                .clearWaitsFor()
                                                .build()));
    }

    private @Nullable TxInfo find(long id) {
        Leftover leftover = machine.leftovers().of(id);
        ProducerRow row = machine.rowOfProducer(id);
        if (leftover != null) {
            return info(leftover, TransactionLimits.PARTICIPANTS);
        }
        return row == null || row.startMs() == -1 || idOf(row) != id
                ? null
                : info(row, TransactionLimits.PARTICIPANTS);
    }

    private TxInfo info(Leftover leftover, int mostParticipants) {
        return TxInfo.newBuilder()
                .setId(leftover.producerId())
                .setState(TxInfo.State.OPEN)
                .setAgeMs(leftover.ageMs())
                .setClient("kafka")
                .setRecords(leftover.records())
                .addAllParticipants(names(leftover.groups(), mostParticipants))
                .setWaitsFor("an operator: its controller has lost the outcome")
                .build();
    }

    private TxInfo info(ProducerRow row, int mostParticipants) {
        TxInfo.Builder info = TxInfo.newBuilder().setId(idOf(row)).setClient(client(row));
        if (row.isOpen()) {
            info.setState(TxInfo.State.OPEN).setWaitsFor("its client");
        } else if (machine.isDeciding(row)) {
            info.setState(TxInfo.State.DECIDING).setWaitsFor(TransactionDesk.MAJORITY);
        } else if (row.isEnding()) {
            info.setState(outcome(row)).setWaitsFor(term.awaited(machine.missing(row).getFirst()));
        } else {
            return info.setState(outcome(row)).build();
        }
        return info.setAgeMs(Math.max(0, term.services().clock().wallMs() - row.startMs()))
                .setRecords(machine.records(row))
                .addAllParticipants(names(row.partitions().groups(), mostParticipants))
                .build();
    }

    private static long idOf(ProducerRow row) {
        return (row.isOpen() || row.last() == null
                        ? row.producer()
                        : row.last().marker().producer())
                .id();
    }

    private static TxInfo.State outcome(ProducerRow row) {
        if (row.last() == null || !row.last().marker().commit()) {
            return TxInfo.State.ROLLED_BACK;
        }
        return row.isEnding() ? TxInfo.State.COMMITTING : TxInfo.State.COMMITTED;
    }

    private List<String> names(List<Long> groups, int most) {
        return groups.stream().limit(most).map(term::nameOf).toList();
    }

    /** A transactional id is any text, and goes to logs and terminals here. */
    static String client(ProducerRow row) {
        StringBuilder shown = new StringBuilder("kafka:");
        row.transactionalId()
                .codePoints()
                .limit(SHOWN_CHARACTERS)
                .forEach(c -> shown.appendCodePoint(Character.isISOControl(c) ? '?' : c));
        return shown.toString();
    }
}
