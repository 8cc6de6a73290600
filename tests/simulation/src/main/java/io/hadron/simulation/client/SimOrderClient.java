package io.hadron.simulation.client;

import io.hadron.core.model.ObjectId;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.CompactedLink;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes and handles the orders of a run with a mirror or backups, with and without transactions.
 */
public final class SimOrderClient {
    /**
     * The control groups that the client uses.
     *
     * @param ledger gets results, and the other half of each transaction; null = none
     * @param controller null = no transactions
     */
    public record Targets(long orders, @Nullable Long ledger, @Nullable Long controller) {}

    /** Only the first batches have a producer, since a simulated partition remembers few. */
    private static final int PRODUCERS = 2;

    private final Surroundings around;
    private final Dice dice;
    private final Orders orders;
    private final Targets targets;
    private final Map<Long, CompactedLink> links = new HashMap<>();
    private @Nullable ChannelLink transactions;
    private long lastProducer;
    private long nextId;
    private long endId;
    private int receipts;
    private boolean behaving;

    public SimOrderClient(Surroundings around, Orders orders, Targets targets) {
        this.around = around;
        this.dice = around.dice();
        this.orders = orders;
        this.targets = targets;
    }

    /** Starts a member that reports and acks every message. */
    public static void consume(
            Surroundings around, long partition, ObjectId group, Consumer<Fetched> shown) {
        new SimSubscription(
                around,
                partition,
                group,
                false,
                message -> {
                    shown.accept(message.record());
                    message.settle(Verdict.ACK);
                });
    }

    /** For a further client of a partition, which would repeat the first one's producer ids. */
    public SimOrderClient withoutProducers() {
        lastProducer = PRODUCERS;
        return this;
    }

    /** From here on, every message is acked and every transaction commits. */
    public void behave() {
        behaving = true;
    }

    /** Returns the number of confirmed batches outside of transactions. */
    public int receipts() {
        return receipts;
    }

    private boolean misbehaves(double probability) {
        return !behaving && dice.chance(probability);
    }

    /** Writes one batch of orders, without a retry. */
    public void write() {
        List<SimUpdate> updates = new ArrayList<>();
        for (int i = dice.between(1, 3); i > 0; i--) {
            // The keys move on with the time, so that a deleted key stays deleted.
            updates.add(
                    orders.update(
                            "k" + (around.now() / 1_000 + dice.between(0, 3)), dice.chance(0.25)));
        }
        ChannelLink channel = channel();
        if (channel == null || dice.chance(0.4)) {
            publish(targets.orders, updates, () -> {});
            return;
        }
        SortedMap<Long, List<SimUpdate>> batches = new TreeMap<>(Map.of(targets.orders, updates));
        if (targets.ledger != null) {
            batches.put(targets.ledger, List.of(orders.update("half", false)));
        }
        transact(channel, TxRequest.newBuilder(), batches, -1);
    }

    /** Joins a group. Each ack follows a confirmed result, or shares a transaction with it. */
    public void handle(ObjectId group) {
        new SimSubscription(
                around,
                targets.orders,
                group,
                false,
                message -> {
                    if (!misbehaves(0.15)) {
                        handle(group, message);
                    }
                });
    }

    private void handle(ObjectId group, SimSubscription.InHand message) {
        long offset = message.record().offset();
        Long ledger = targets.ledger;
        ChannelLink channel = channel();
        if (channel != null && dice.chance(0.5)) {
            TxAck.Builder ack =
                    TxAck.newBuilder()
                            .setGroup(targets.orders)
                            .setConsumerGroupId(group.value())
                            .setMessages(message.token());
            transact(
                    channel,
                    TxRequest.newBuilder().addAcks(ack),
                    ledger == null ? Map.of() : Map.of(ledger, List.of(orders.result(offset))),
                    offset);
        } else if (ledger != null) {
            publish(ledger, List.of(orders.result(offset)), () -> message.settle(Verdict.ACK));
        } else {
            message.settle(Verdict.ACK);
        }
    }

    /** All clients use the same producer ids, as the clients of two clusters do. */
    private void publish(long partition, List<SimUpdate> updates, Runnable confirmed) {
        CompactedLink link = around.reconnect(links.get(partition), partition);
        if (link == null) {
            return;
        }
        links.put(partition, link);
        ProducerStamp producer =
                lastProducer < PRODUCERS
                        ? new ProducerStamp(++lastProducer, (short) 0, 0)
                        : ProducerStamp.NONE;
        link.produce(
                updates,
                producer,
                (answer, _) -> {
                    if (answer instanceof ProduceResponse receipt) {
                        receipts++;
                        orders.confirmed(partition, receipt.getBaseOffset(), updates);
                        confirmed.run();
                    }
                });
    }

    /** Commits at once or after a while, rolls back, or forgets the transaction. */
    private void transact(
            ChannelLink channel,
            TxRequest.Builder first,
            Map<Long, List<SimUpdate>> batches,
            long acked) {
        orders.began(
                new Orders.Transaction(
                        batches.values().stream().flatMap(List::stream).map(SimUpdate::id).toList(),
                        acked));
        batches.keySet()
                .forEach(partition -> first.addBatches(TxBatch.newBuilder().setGroup(partition)));
        boolean lingers = misbehaves(0.5);
        first.setId(nextId++)
                .setTimeoutMs(dice.pick(List.of(300, 1_000)))
                .setThen(lingers ? TxRequest.Then.HOLD : TxRequest.Then.COMMIT);
        channel.transact(
                first.build(),
                batches.values().stream()
                        .map(batch -> batch.stream().map(SimUpdate::text).toList())
                        .toList(),
                (_, _) -> {});
        if (lingers && !misbehaves(0.2)) {
            TxRequest last =
                    first.clearBatches()
                            .clearAcks()
                            .setSequence(1)
                            .setThen(
                                    misbehaves(0.3)
                                            ? TxRequest.Then.ROLL_BACK
                                            : TxRequest.Then.COMMIT)
                            .build();
            around.after(
                    dice.between(0, 300), () -> channel.transact(last, List.of(), (_, _) -> {}));
        }
    }

    /** Returns a channel that has an id left, or null. */
    private @Nullable ChannelLink channel() {
        if (targets.controller != null && (transactions == null || !transactions.isUsable())) {
            endId = nextId;
            transactions =
                    around.connect(
                            targets.controller,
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
        return nextId < endId ? transactions : null;
    }
}
