package io.hadron.simulation.client;

import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxRequest;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.controller.PipelineSetup;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Publishes events for a pipeline. Some go in a transaction, which may be rolled back or forgotten.
 */
public final class SimEventSource {
    private static final List<String> TYPES =
            List.of(
                    "order.created",
                    "order.created",
                    "order.created",
                    "order.paid",
                    "order.paid",
                    "parcel.sent",
                    "");
    private final Surroundings around;
    private final Dice dice;
    private final PipelineSetup setup;
    private final String name;
    private final boolean delays;
    private final int keys;
    private @Nullable PipelineLink plain;
    private @Nullable ChannelLink transactions;
    private long nextId;
    private long endId;
    private int sent;
    private boolean finished;

    /**
     * @param delays whether some events have a delay
     */
    public SimEventSource(Surroundings around, PipelineSetup setup, String name, boolean delays) {
        this.around = around;
        this.dice = around.dice();
        this.setup = setup;
        this.name = name;
        this.delays = delays;
        this.keys = dice.pick(List.of(3, 12));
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
        List<String> values = Stream.generate(this::event).limit(dice.between(1, 3)).toList();
        if (dice.chance(0.2)) {
            transact(values);
            return;
        }
        if (plain == null || !plain.isUsable()) {
            plain = around.connectToPipeline(setup.input(), (_, _) -> {});
        }
        if (plain != null) {
            plain.publish(values);
        }
    }

    private String event() {
        String key = dice.chance(0.2) ? "" : "key" + dice.between(1, keys);
        long dueMs =
                delays && dice.chance(0.1)
                        ? Life.EPOCH_MS + around.now() + dice.between(1, 800)
                        : 0;
        return new SimEvent(name + "-" + sent++, dice.pick(TYPES), key, dueMs).value();
    }

    private void transact(List<String> values) {
        if (transactions == null || !transactions.isUsable()) {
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
        } else if (nextId < endId) {
            ChannelLink link = transactions;
            TxRequest first =
                    TxRequest.newBuilder()
                            .setId(nextId++)
                            .setTimeoutMs(400)
                            .setThen(TxRequest.Then.HOLD)
                            .build();
            link.transact(
                    first.toBuilder()
                            .addBatches(TxBatch.newBuilder().setGroup(setup.input()))
                            .build(),
                    List.of(values),
                    (_, _) -> {});
            TxRequest last =
                    first.toBuilder()
                            .setSequence(1)
                            .setThen(
                                    dice.chance(0.8)
                                            ? TxRequest.Then.COMMIT
                                            : TxRequest.Then.ROLL_BACK)
                            .build();
            around.after(
                    dice.between(0, dice.chance(0.3) ? 600 : 50),
                    () -> link.transact(last, List.of(), (_, _) -> {}));
        }
    }
}
