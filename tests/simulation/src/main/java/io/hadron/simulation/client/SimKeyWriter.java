package io.hadron.simulation.client;

import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.CompactedLink;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.controller.CompactedSetup;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets and deletes keys of the compacted stream, as an idempotent producer and in transactions. The
 * keys move on with the time, so that a deleted key stays deleted.
 */
public final class SimKeyWriter {
    /** Shorter than the time for which a partition remembers a producer. */
    private static final int PATIENCE_MS = 1_000;

    private static final int MS_PER_KEY = 250;

    private record Sent(List<SimUpdate> updates, ProducerStamp stamp, long sinceMs) {}

    private final Surroundings around;
    private final Dice dice;
    private final CompactedSetup setup;
    private final CompactionChecker checker;
    private @Nullable CompactedLink link;
    private @Nullable ChannelLink transactions;
    private @Nullable Sent open;
    private long producerId;
    private int sequence;
    private long nextId;
    private long endId;
    private boolean finished;

    public SimKeyWriter(Surroundings around, CompactedSetup setup, CompactionChecker checker) {
        this.around = around;
        this.dice = around.dice();
        this.setup = setup;
        this.checker = checker;
        this.producerId = checker.nextId();
        around.after(1, this::work);
    }

    public void finish() {
        finished = true;
    }

    private void work() {
        if (finished) {
            return;
        }
        around.after(dice.between(20, 160), this::work);
        if (dice.chance(0.25)) {
            transact();
            return;
        }
        if (open != null && around.now() - open.sinceMs > PATIENCE_MS) {
            open = null;
            producerId = checker.nextId();
            sequence = 0;
        }
        if (open == null) {
            open =
                    new Sent(
                            draw(),
                            new ProducerStamp(producerId, (short) 0, sequence),
                            around.now());
            sequence += open.updates.size();
        }
        publish(open);
    }

    private List<SimUpdate> draw() {
        List<SimUpdate> updates = new ArrayList<>();
        for (int i = dice.between(1, 5); i > 0; i--) {

            updates.add(new SimUpdate(checker.nextId(), drawKey(around), dice.chance(0.3)));
        }
        return updates;
    }

    static String drawKey(Surroundings around) {
        return "k" + (around.now() / MS_PER_KEY + around.dice().between(0, 7));
    }

    private void publish(Sent batch) {
        CompactedLink used = around.reconnect(link, setup.partition());
        link = used;
        if (used == null) {
            return;
        }
        used.produce(
                batch.updates,
                batch.stamp,
                (answer, _) -> {
                    if (answer instanceof ProduceResponse receipt) {
                        checker.confirmed(batch.updates, receipt.getBaseOffset());
                        // Some receipts count as lost, so that batches come again after they were
                        // thinned.
                        open = batch.equals(open) && dice.chance(0.7) ? null : open;
                    } else {
                        used.cut();
                    }
                });
    }

    private void transact() {
        if (transactions == null || !transactions.isUsable()) {
            connect();
            return;
        }
        if (nextId == endId) {
            return;
        }
        List<SimUpdate> updates = draw();
        boolean commits = dice.chance(0.6);
        if (!commits) {
            checker.abandoned(updates);
        }
        transactions.transact(
                TxRequest.newBuilder()
                        .setId(nextId++)
                        .setTimeoutMs(dice.pick(List.of(60, 400)))
                        .addBatches(TxBatch.newBuilder().setGroup(setup.partition()))
                        .setThen(commits ? TxRequest.Then.COMMIT : TxRequest.Then.HOLD)
                        .build(),
                List.of(updates.stream().map(SimUpdate::text).toList()),
                (answer, _) -> {
                    if (commits && answer instanceof TxResponse done) {
                        checker.confirmed(updates, done.getBaseOffsets(0));
                    }
                });
    }

    private void connect() {
        endId = nextId;
        transactions =
                around.connect(
                        setup.controller(),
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
