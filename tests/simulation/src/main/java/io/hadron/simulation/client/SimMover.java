package io.hadron.simulation.client;

import com.google.protobuf.MessageLite;
import io.hadron.history.Observation.Resolved;
import io.hadron.history.Observation.Transacted;
import io.hadron.history.Observation.Written;
import io.hadron.history.Outcome;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.TxLease;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxRequest.Then;
import io.hadron.proto.wire.TxResponse;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.controller.TransactionSetup;
import io.hadron.simulation.sabotage.GroupIds;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Moves messages from one stream to two others, each in a transaction. Until it is told to behave,
 * it also rolls back, forgets transactions, vanishes after any request, and asks for outcomes at
 * any time.
 */
public final class SimMover {
    private static final int PATIENCE_MS = 2_500;

    private final Surroundings around;
    private final Dice dice;
    private final GroupIds ids;
    private final TransactionSetup setup;
    private final Set<Long> unresolved = new TreeSet<>();
    private @Nullable ChannelLink link;
    private long nextId;
    private long endId;
    private int running;
    private boolean behaving;

    public SimMover(Surroundings around, GroupIds ids, TransactionSetup setup) {
        this.around = around;
        this.dice = around.dice();
        this.ids = ids;
        this.setup = setup;
        new SimSubscription(around, ids.stream(), setup.movers(), false, this::begin);
        around.after(1, this::work);
    }

    public void behave() {
        behaving = true;
    }

    public boolean isIdle() {
        return running == 0 && unresolved.isEmpty();
    }

    private boolean misbehaves(double probability) {
        return !behaving && dice.chance(probability);
    }

    private void work() {
        around.after(dice.between(30, 150), this::work);
        if (link == null || !link.isUsable()) {
            endId = nextId;
            link =
                    around.connect(
                            setup.controller(),
                            (header, _) -> {
                                if (header instanceof TxLease lease) {
                                    nextId = lease.getFirst();
                                    endId = nextId + lease.getCount();
                                }
                            });
            if (link != null) {
                link.openTransactions();
            }
        }
        ChannelLink other =
                unresolved.isEmpty() ? null : around.connect(setup.controller(), (_, _) -> {});
        if (other != null) {
            unresolved.forEach(id -> other.askOutcome(id, (header, _) -> resolved(id, header)));
        }
    }

    private void resolved(long id, MessageLite answer) {
        if (answer instanceof TxInfo info) {
            unresolved.remove(id);
            around.history()
                    .add(
                            new Resolved(
                                    TransactionIds.text(id),
                                    info.getState() != TxInfo.State.ROLLED_BACK));
        } else if (answer instanceof Failure failure
                && failure.getCode() == ErrorCode.UNKNOWN_TRANSACTION.number()) {
            throw new IllegalStateException(
                    "a leader denies an id that was given out: " + failure.getMessage());
        }
    }

    private void begin(SimSubscription.InHand message) {
        if (link == null || !link.isUsable() || nextId == endId) {
            message.settle(Verdict.NACK);
        } else {
            new Move(link, nextId++, message).start();
        }
    }

    private final class Move {
        private final ChannelLink channel;
        private final long id;
        private final SimSubscription.InHand message;
        private final int timeoutMs =
                behaving ? PATIENCE_MS : dice.pick(List.of(60, 400, 2_000, 2_000));

        /**
         * The partitions of the statements that are not sent yet. The input's partition stands for
         * the ack.
         */
        private final List<Long> unsent =
                new ArrayList<>(List.of(ids.stream(), ids.letters(), setup.ledger()));

        private final Map<String, Written> written = new LinkedHashMap<>();
        private int sequence;
        private boolean over;

        private Move(ChannelLink channel, long id, SimSubscription.InHand message) {
            this.channel = channel;
            this.id = id;
            this.message = message;
        }

        private void start() {
            running++;
            if (dice.chance(0.3)) {
                unsent.add(setup.ledger());
            }
            Collections.shuffle(unsent, dice.asRandom());
            around.after(PATIENCE_MS, () -> end(Outcome.INFO));
            step();
        }

        private void step() {
            if (over || misbehaves(0.02)) {
                return;
            }
            List<Long> now =
                    unsent.subList(
                            0,
                            behaving
                                    ? unsent.size()
                                    : dice.between(unsent.size() / 2, unsent.size()));
            boolean last = now.size() == unsent.size() && !misbehaves(0.3);
            Then then =
                    misbehaves(0.05)
                            ? Then.ROLL_BACK
                            : last ? Then.COMMIT : dice.pick(List.of(Then.HOLD, Then.TELL));
            send(now, then);
            now.clear();
            if (then == Then.ROLL_BACK) {
                end(Outcome.FAIL);
            } else if (!last) {
                around.after(dice.between(0, dice.chance(0.2) ? 600 : 20), this::step);
            }
            if (misbehaves(0.06)) {
                around.after(
                        dice.between(0, 40),
                        dice.pick(
                                List.<Runnable>of(
                                        channel::cut,
                                        message.link()::cut,
                                        () -> unresolved.add(id))));
            }
        }

        private void send(List<Long> partitions, Then then) {
            TxRequest.Builder header =
                    TxRequest.newBuilder()
                            .setId(id)
                            .setSequence(sequence++)
                            .setTimeoutMs(timeoutMs)
                            .setThen(then);
            List<List<String>> values = new ArrayList<>();
            for (long partition : partitions) {
                if (partition == ids.stream()) {
                    header.addAcks(
                            TxAck.newBuilder()
                                    .setGroup(partition)
                                    .setConsumerGroupId(setup.movers().value())
                                    .setMessages(message.token()));
                } else {
                    header.addBatches(TxBatch.newBuilder().setGroup(partition));
                    values.add(
                            dice.chance(0.3)
                                    ? List.of(newValue(partition), newValue(partition))
                                    : List.of(newValue(partition)));
                }
            }
            channel.transact(header.build(), values, (answer, _) -> answered(then, values, answer));
        }

        private String newValue(long partition) {
            String value = TransactionIds.text(id) + "/" + written.size();
            written.put(value, new Written(Long.toString(partition), value, -1));
            return value;
        }

        private void answered(Then then, List<List<String>> values, MessageLite answer) {
            if (answer instanceof TxResponse response) {
                for (int i = 0; i < response.getBaseOffsetsCount(); i++) {
                    for (int k = 0; k < values.get(i).size(); k++) {
                        long offset = response.getBaseOffsets(i) + k;
                        written.computeIfPresent(
                                values.get(i).get(k),
                                (value, record) -> new Written(record.partition(), value, offset));
                    }
                }
                if (then == Then.COMMIT) {
                    end(Outcome.OK);
                }
            } else if (answer instanceof Failure failure) {
                end(
                        failure.getOutcome() == io.hadron.proto.wire.Outcome.DEFINITE
                                ? Outcome.FAIL
                                : Outcome.INFO);
            }
        }

        private void end(Outcome outcome) {
            if (over) {
                return;
            }
            over = true;
            running--;
            around.history()
                    .add(
                            new Transacted(
                                    TransactionIds.text(id),
                                    Long.toString(message.record().offset()),
                                    List.copyOf(written.values()),
                                    outcome));
            if (outcome == Outcome.INFO || dice.chance(0.2)) {
                unresolved.add(id);
            }
            if (outcome == Outcome.FAIL && misbehaves(0.3)) {
                begin(message);
            } else if (outcome != Outcome.OK) {
                message.settle(Verdict.NACK);
            }
        }
    }
}
