package io.hadron.simulation.broker;

import com.google.protobuf.MessageLite;
import io.hadron.control.consumer.ChannelTable;
import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.Settlements;
import io.hadron.control.fetch.ReaderPushChannel;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.stream.IdState;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionCall;
import io.hadron.control.transaction.TransactionChannel;
import io.hadron.control.transaction.TransactionController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.ids.RecordId;
import io.hadron.history.Observation;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ProduceResponse;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TxRequest;
import io.hadron.proto.wire.TxResponse;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Lane;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection with one channel to one partition, for the clients of transactions. Like TCP it
 * keeps the order or breaks.
 */
public final class ChannelLink {
    /** Gets a response, a push or a {@link Failure}, with the batches of its payload. */
    @FunctionalInterface
    public interface Listener {
        void heard(MessageLite header, List<ByteBuffer> batches);
    }

    private static final long CHANNEL = 1;
    private static final int CREDIT = 6;
    private static final int MOST_IDS = 200;
    private static final int SILENCE_MS = 1_500;

    private final Broker broker;
    private final long group;
    private final Dice dice;
    private final Lane toClient;
    private final Lane toBroker;
    private final SimRecords records = new SimRecords();
    private final Map<Long, Listener> listeners = new HashMap<>();
    private final Map<Long, Long> lastOffsets = new HashMap<>();
    private long lastCall = CHANNEL;
    private long heardMs;
    private boolean broken;

    // The remaining fields belong to the broker's side.
    private Runnable onLoss = () -> {};
    private BiConsumer<Long, Settlement> settler = (_, _) -> {};
    private Consumer<MessageLite> onPush = _ -> {};
    private @Nullable TransactionChannel transactions;

    public ChannelLink(Broker broker, long group, Dice dice, Listener ofChannel) {
        this.broker = broker;
        this.group = group;
        this.dice = dice;
        this.toClient = broker.network().lane();
        this.toBroker = broker.network().lane();
        this.heardMs = broker.life().now();
        listeners.put(CHANNEL, ofChannel);
    }

    /** Whether the client still trusts the connection. It closes a silent one. */
    public boolean isUsable() {
        if (broker.life().isOver() || broker.life().now() - heardMs > SILENCE_MS) {
            cut();
        }
        return !broken;
    }

    public void cut() {
        if (!broken) {
            broken = true;
            arrive(() -> onLoss.run());
        }
    }

    private void arrive(Runnable action) {
        toBroker.send(() -> broker.life().run(() -> broker.inTurn(action)));
    }

    void call(Runnable action) {
        if (broker.network().breaksConnection(dice)) {
            cut();
        } else if (!broken) {
            arrive(action);
        }
    }

    long expect(Listener listener) {
        listeners.put(++lastCall, listener);
        return lastCall;
    }

    void refuse() {
        tell(CHANNEL, Failure.getDefaultInstance(), List.of());
    }

    /**
     * Gives the channel to a service of the broker. The action runs when the connection is lost.
     */
    <A extends MessageLite, P extends MessageLite> Feed<A, P> claim(Runnable lost) {
        onLoss = lost;
        return new LinkFeed<>();
    }

    /** Reads from the offset, or from the low mark if that is higher. */
    public void read(long from) {
        call(() -> {
            StreamController partition = broker.partitions().partition(group);
            if (partition == null || !partition.isServing()) {
                refuse();
                return;
            }
            ReaderPushChannel reader =
                    new ReaderPushChannel(
                            partition,
                            new LinkFeed<>(),
                            Math.max(from, partition.firstOffset()),
                            Integer.MAX_VALUE);
            onLoss = reader::close;
            reader.start();
        });
    }

    /**
     * Joins a consumer group. For a group that must wait, pushes that pass an undecided record are
     * recorded.
     */
    public void subscribe(ObjectId consumerGroup, boolean mustWait) {
        call(() -> {
            ConsumerController consumers = broker.partitions().consumersOf(group);
            if (consumers == null || !consumers.isLeading()) {
                refuse();
                return;
            }
            long member =
                    consumers
                            .channels()
                            .open(
                                    new LinkFeed<>(),
                                    consumerGroup,
                                    new ChannelTable.Joining("member", CREDIT, true, false));
            onLoss = () -> consumers.channels().close(member, true);
            settler =
                    (number, settlement) ->
                            new Settlements(consumers, TrafficObserver.NONE)
                                    .settle(
                                            member,
                                            SettleRequest.newBuilder()
                                                    .addSettlements(settlement)
                                                    .build(),
                                            reply(number));
            if (mustWait) {
                onPush = header -> recordOvertaking(consumers.partition(), (Delivery) header);
            }
        });
    }

    /**
     * Publishes rows to an OutTable stream. The answer is a {@link ProduceResponse} or a {@link
     * Failure}.
     */
    public void produce(List<SimRow> rows, Listener answer) {
        long number = expect(answer);
        call(() -> {
            StreamController partition = broker.partitions().partition(group);
            if (partition == null) {
                refuse();
                return;
            }
            long now = broker.life().clockMs();
            Payload payload =
                    broker.buffers()
                            .own(
                                    records.encode(
                                            rows.stream().map(SimRow::value).toList(),
                                            ProducerStamp.NONE,
                                            now));
            AckLevel level =
                    broker.bug() == PlantedBug.DUPLICATE_ID_CONFIRMED_EARLY
                                    && hasAny(partition, rows)
                            ? AckLevel.WRITE
                            : AckLevel.MAJORITY;
            if (broker.bug() == PlantedBug.ID_NOT_FREED) {
                keepDroppedIds(partition);
            }
            partition.produce(
                    new ProduceCall(
                            BatchInfo.plain(rows.size(), payload.size(), now),
                            payload,
                            level,
                            SILENCE_MS,
                            receipt(number),
                            payload::release));
        });
    }

    ProduceAnswer receipt(long number) {
        return new ProduceAnswer() {
            @Override
            public void acked(long baseOffset, long term, boolean duplicate) {
                broker.life().pass(CrashPoint.BEFORE_RECEIPT);
                tell(
                        number,
                        ProduceResponse.newBuilder().setBaseOffset(baseOffset).build(),
                        List.of());
            }

            @Override
            public void failed(Failure failure) {
                tell(number, failure, List.of());
            }
        };
    }

    /** Puts the ids of rolled-back integers into the index again. */
    private void keepDroppedIds(StreamController partition) {
        IdState ids = Objects.requireNonNull(partition.ids());
        for (long id = 0; id < MOST_IDS; id++) {
            long offset = ids.offsetOf(Long.toString(id));
            if (offset >= 0) {
                lastOffsets.put(id, offset);
            } else if (lastOffsets.containsKey(id)
                    && partition.intents().isDropped(lastOffsets.get(id))) {
                ids.index()
                        .add(
                                RecordId.ofInteger(id),
                                lastOffsets.get(id),
                                0,
                                broker.life().clockMs());
            }
        }
    }

    private static boolean hasAny(StreamController partition, List<SimRow> rows) {
        IdState ids = Objects.requireNonNull(partition.ids());
        return rows.stream().anyMatch(row -> ids.offsetOf(Long.toString(row.id())) >= 0);
    }

    private void recordOvertaking(ReadablePartition partition, Delivery push) {
        Intent first = partition.intents().undecidedFrom(0);
        if (first != null && first.from() < push.getRangesList().getLast().getFirst()) {
            broker.history()
                    .add(
                            new Observation.Overtaken(
                                    "waiting", TransactionIds.text(first.transaction())));
        }
    }

    public void settle(Settlement settlement) {
        long number = ++lastCall;
        call(() -> settler.accept(number, settlement));
    }

    public void openTransactions() {
        call(() -> {
            TransactionController controller = broker.partitions().transactions(group);
            TransactionChannel opened =
                    controller == null ? null : controller.open(new LinkFeed<>());
            transactions = opened;
            if (opened == null) {
                refuse();
            } else {
                onLoss = opened::close;
            }
        });
    }

    /** Sends a request of a transaction, with the values of each of its batches. */
    public void transact(TxRequest header, List<List<String>> values, Listener answer) {
        boolean moves =
                broker.bug() == PlantedBug.TOLD_OFFSET_MOVES
                        && header.getThen() == TxRequest.Then.TELL
                        && !values.isEmpty();
        long number =
                expect((heard, none) ->
                        answer.heard(
                                moves && heard instanceof TxResponse told
                                        ? told.toBuilder()
                                                .setBaseOffsets(0, told.getBaseOffsets(0) + 1)
                                                .build()
                                        : heard,
                                none));
        call(() -> {
            List<TransactionCall.CheckedBatch> batches =
                    values.stream().map(each -> batch(header.getId(), each)).toList();
            int[] released = {0};
            Runnable release =
                    () -> {
                        if (++released[0] >= batches.size()) {
                            batches.forEach(batch -> batch.payload().release());
                        }
                    };
            Objects.requireNonNull(transactions)
                    .handle(
                            new TransactionCall(
                                    header,
                                    batches,
                                    reply(number, CrashPoint.BEFORE_TRANSACTION_ANSWER),
                                    release));
        });
    }

    private TransactionCall.CheckedBatch batch(long id, List<String> values) {
        long now = broker.life().clockMs();
        Payload payload = broker.buffers().own(records.intent(values, id, now));
        return new TransactionCall.CheckedBatch(
                BatchInfo.intent(values.size(), payload.size(), now, id), payload);
    }

    /** Asks for the final outcome of a transaction. */
    public void askOutcome(long id, Listener answer) {
        long number = expect(answer);
        call(() -> {
            TransactionDesk desk = broker.desk(group);
            if (desk != null) {
                desk.settle(id, "asked", reply(number));
            }
        });
    }

    <T extends MessageLite> Reply<T> reply(long number) {
        return Reply.of(
                value -> tell(number, value, List.of()),
                failure -> tell(number, failure, List.of()));
    }

    /** Returns a reply whose process may crash just before it answers. */
    <T extends MessageLite> Reply<T> reply(long number, CrashPoint point) {
        Reply<T> reply = reply(number);
        return Reply.of(
                value -> {
                    broker.life().pass(point);
                    reply.answer(value);
                },
                reply::fail);
    }

    private final class LinkFeed<A extends MessageLite, P extends MessageLite>
            extends SimFeed<A, P> {
        @Override
        public void opened(A answer) {
            tell(CHANNEL, answer, List.of());
        }

        @Override
        public void push(P header, List<Payload> batches) {
            onPush.accept(header);
            if (header instanceof TaskPush tasks) {
                broker.life().pass(CrashPoint.BEFORE_DELIVERY);
                tell(CHANNEL, broker.pipelineSabotage().pushed(tasks), batches);
            } else {
                tell(CHANNEL, header, batches);
            }
        }

        @Override
        public void end(Failure failure) {
            tell(CHANNEL, failure, List.of());
        }
    }

    void tell(long number, MessageLite header, List<Payload> payload) {
        List<ByteBuffer> batches = SimBuffers.copies(payload);
        toClient.send(() -> {
            heardMs = broker.life().now();
            if (number == CHANNEL && header instanceof Failure) {
                cut();
            } else if (!broken && listeners.containsKey(number)) {
                listeners.get(number).heard(header, batches);
            }
        });
    }
}
