package io.hadron.simulation.client;

import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxRequest;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.world.Dice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends events to the input of a pipeline once, without asking for the outcome. */
public final class EventSender {
    private final Surroundings around;
    private final Dice dice;
    private final long input;
    private final long controller;
    private @Nullable PipelineLink plain;
    private @Nullable ChannelLink transactions;
    private long nextId;
    private long endId;

    /**
     * @param controller the control group of the transaction controller; only for {@link #transact}
     */
    public EventSender(Surroundings around, long input, long controller) {
        this.around = around;
        this.dice = around.dice();
        this.input = input;
        this.controller = controller;
    }

    public void publish(List<String> values) {
        if (plain == null || !plain.isUsable()) {
            plain = around.connectToPipeline(input, (_, _) -> {});
        }
        if (plain != null) {
            plain.publish(values);
        }
    }

    /** The transaction may be rolled back, or outlast its time limit. */
    public void transact(List<String> values) {
        if (transactions == null || !transactions.isUsable()) {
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
        } else if (nextId < endId) {
            ChannelLink link = transactions;
            TxRequest first =
                    TxRequest.newBuilder()
                            .setId(nextId++)
                            .setTimeoutMs(400)
                            .setThen(TxRequest.Then.HOLD)
                            .build();
            link.transact(
                    first.toBuilder().addBatches(TxBatch.newBuilder().setGroup(input)).build(),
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
