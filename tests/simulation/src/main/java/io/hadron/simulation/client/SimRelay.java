package io.hadron.simulation.client;

import com.google.protobuf.MessageLite;
import io.hadron.history.Observation;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.IdVerdict;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.SimRow;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the rows of an out table until each is confirmed. Several relays send the same rows, in
 * any order. Some batches go in a transaction, which may be rolled back or forgotten.
 */
public final class SimRelay {
    private final Surroundings around;
    private final Dice dice;
    private final long partition;
    private final long controller;
    private final List<SimRow> table;
    private final Set<Long> confirmed = new HashSet<>();
    private @Nullable ChannelLink plain;
    private @Nullable ChannelLink transactions;
    private long nextId;
    private long endId;
    private boolean behaving;

    /**
     * @param table the rows so far; the list grows
     */
    public SimRelay(Surroundings around, long partition, long controller, List<SimRow> table) {
        this.around = around;
        this.dice = around.dice();
        this.partition = partition;
        this.controller = controller;
        this.table = table;
        around.after(1, this::work);
    }

    /** From now on, uses no transactions and repeats no confirmed rows. */
    public void behave() {
        behaving = true;
    }

    public boolean isIdle() {
        return confirmed.size() == table.size();
    }

    private void work() {
        around.after(dice.between(20, 120), this::work);
        List<SimRow> open =
                table.stream()
                        .filter(row ->
                                !confirmed.contains(row.id()) || (!behaving && dice.chance(0.02)))
                        .toList();
        if (open.isEmpty()) {
            return;
        }
        List<SimRow> rows = new ArrayList<>();
        for (int i = dice.between(1, behaving ? 12 : 5); i > 0; i--) {
            rows.add(dice.pick(open));
        }
        if (!behaving && dice.chance(0.3)) {
            transact(rows);
        } else {
            publish(rows);
        }
    }

    private void publish(List<SimRow> rows) {
        if (plain == null || !plain.isUsable()) {
            plain = around.connect(partition, (_, _) -> {});
        }
        ChannelLink link = plain;
        if (link != null) {
            link.produce(rows, (answer, _) -> answered(link, rows, answer));
        }
    }

    private void answered(ChannelLink link, List<SimRow> rows, MessageLite answer) {
        if (answer instanceof ProduceResponse receipt) {
            for (int i = 0; i < rows.size(); i++) {
                confirm(rows.get(i), receipt.getBaseOffset() + i, false);
            }
        } else if (answer instanceof Failure failure && failure.getIdsCount() > 0) {
            List<SimRow> rest = new ArrayList<>(rows);
            for (IdVerdict verdict : failure.getIdsList().reversed()) {
                SimRow row = rest.remove(verdict.getRecord());
                if (verdict.hasStoredAt()) {
                    confirm(row, verdict.getStoredAt(), true);
                } else if (verdict.hasRefusal()) {
                    around.history().add(new Observation.IdTooOld(Long.toString(row.id())));
                }
            }
            if (!rest.isEmpty()) {
                publish(rest);
            }
        } else if (answer instanceof Failure failure
                && failure.getCode() != ErrorCode.ID_IN_TRANSACTION.number()) {
            link.cut();
        }
    }

    private void confirm(SimRow row, long offset, boolean duplicate) {
        confirmed.add(row.id());
        around.history()
                .add(new Observation.IdConfirmed(Long.toString(row.id()), offset, duplicate));
    }

    private void transact(List<SimRow> rows) {
        ChannelLink link = transactions;
        if (link == null || !link.isUsable()) {
            connect();
            return;
        }
        if (nextId == endId) {
            return;
        }
        TxRequest.Builder header =
                TxRequest.newBuilder().setId(nextId++).setTimeoutMs(dice.pick(List.of(60, 400)));
        TxRequest.Then then =
                dice.pick(
                        List.of(TxRequest.Then.COMMIT, TxRequest.Then.COMMIT, TxRequest.Then.HOLD));
        rows.forEach(_ -> header.addBatches(TxBatch.newBuilder().setGroup(partition)));
        link.transact(
                header.setThen(then).build(),
                rows.stream().map(row -> List.of(row.value())).toList(),
                (answer, _) -> {
                    if (then == TxRequest.Then.COMMIT && answer instanceof TxResponse done) {
                        for (int i = 0; i < rows.size(); i++) {
                            confirm(
                                    rows.get(i),
                                    done.getBaseOffsets(i),
                                    done.getDuplicatesList().contains(i));
                        }
                    }
                });
    }

    private void connect() {
        endId = nextId;
        transactions =
                around.connect(
                        controller,
                        (header, _) -> {
                            if (header instanceof TxLease lease) {
                                nextId = lease.getFirst();
                                endId = nextId + lease.getCount();
                            }
                        });
        if (transactions != null) {
            transactions.openTransactions();
        }
    }
}
