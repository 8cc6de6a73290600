package io.hadron.simulation.broker;

import io.hadron.control.consumer.ChannelTable;
import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.Settlements;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.model.ObjectId;
import io.hadron.history.Observation;
import io.hadron.proto.wire.DeliveredRange;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.SettleResponse;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Subscribed;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Crash;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Lane;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a consumer to one process. While it lasts, frames arrive in order and none is
 * lost.
 */
public final class MemberLink extends SimFeed<Subscribed, Delivery> {

    /** The client's side of the connection. */
    public interface Client {
        void joined();

        /**
         * Receives a delivery.
         *
         * @param again whether the messages may have been delivered before; the member must then
         *     wait until its TAKE_DURABLY is confirmed
         */
        void pushed(DeliveryToken token, boolean again, List<Arrival> messages);

        /** The group refused the member, or the connection broke. */
        void ended();
    }

    /** One message of a delivery. */
    public record Arrival(long offset, int attempt, String value) {}

    /** The consumer's data when it subscribes. */
    public record Registration(
            ObjectId group, long ackTimeoutMs, long number, boolean reportsTakes, int credit) {
        public Registration(ObjectId group, long ackTimeoutMs, long number, boolean reportsTakes) {
            this(group, ackTimeoutMs, number, reportsTakes, CREDIT);
        }
    }

    /** The result of a settlement. */
    public enum Verified {
        DONE,
        STALE,
        REFUSED
    }

    /** The name of the partition in the history. */
    public static final String PARTITION = "stream/0";

    private static final int CREDIT = 6;
    private static final long CHANNEL = 1;
    private static final int LARGE_PUSH = 100;

    private final Broker broker;
    private final Registration member;
    private final Client client;
    private final Dice dice;
    private final Lane toClient;
    private final Lane toBroker;
    private final SimRecords records = new SimRecords();
    private final Map<Long, Consumer<Verified>> calls = new HashMap<>();
    private @Nullable ConsumerController consumers;
    private @Nullable ByteBuffer lastBatch;
    private long channelMember = -1;
    private long lastCall = CHANNEL;
    private boolean broken;

    private MemberLink(Broker broker, Registration member, Client client, Dice dice) {
        this.broker = broker;
        this.member = member;
        this.client = client;
        this.dice = dice;
        this.toClient = broker.network().lane();
        this.toBroker = broker.network().lane();
    }

    /**
     * Connects a consumer. The result is reported by {@link Client#joined} or {@link Client#ended}.
     */
    public static MemberLink open(Broker broker, Registration member, Client client, Dice dice) {
        MemberLink link = new MemberLink(broker, member, client, dice);
        link.call(link::subscribe);
        return link;
    }

    // ------------------------------------------------------------------ client side

    /** Sends a frame; {@code arrival} runs in a turn of the broker. */
    private void call(Runnable arrival) {
        if (broken) {
            return;
        }
        if (broker.network().breaksConnection(dice)) {
            cut();
            return;
        }
        toBroker.send(() -> {
            if (broker.life().isOver()) {
                lose();
            } else {
                broker.life().run(() -> broker.shard().execute(arrival));
            }
        });
    }

    /** Breaks the connection. Both sides notice it some time later. */
    public void cut() {
        if (!broken) {
            toBroker.send(() -> broker.life().run(() -> broker.shard().execute(this::leave)));
            lose();
        }
    }

    private void lose() {
        if (!broken) {
            broken = true;
            toClient.send(client::ended);
        }
    }

    /** Whether the link leads to this process. */
    public boolean isTo(@Nullable Broker process) {
        return broker.equals(process);
    }

    /** Grants credit for more messages, in addition to the credit that settlements return. */
    public void grant(int messages) {
        call(() -> {
            if (consumers != null) {
                consumers.channels().grant(channelMember, messages);
            }
        });
    }

    /** Settles one message. */
    public void settle(
            DeliveryToken token,
            long offset,
            Verdict verdict,
            int delayMs,
            Consumer<Verified> answer) {
        settle(token, offset, verdict, delayMs, true, answer);
    }

    /** Acks one message. The answer says only that the leader has taken the ack. */
    public void ackUnawaited(DeliveryToken token, long offset, Consumer<Verified> answer) {
        settle(token, offset, Verdict.ACK, 0, false, answer);
    }

    private void settle(
            DeliveryToken token,
            long offset,
            Verdict verdict,
            int delayMs,
            boolean awaited,
            Consumer<Verified> answer) {
        long number = ++lastCall;
        Settlement settlement =
                Settlement.newBuilder()
                        .setTerm(token.term())
                        .setEpoch(token.epoch())
                        .setDelivery(token.number())
                        .setVerdict(verdict)
                        .setDelayMs(delayMs)
                        .setReason(verdict == Verdict.REJECT ? "broken" : "")
                        .addRanges(offset)
                        .addRanges(1)
                        .build();
        calls.put(number, answer);
        call(() -> settle(number, settlement, awaited));
    }

    // ------------------------------------------------------------------ broker side

    private void subscribe() {
        ConsumerController found = broker.consumers();
        if (found == null || !found.isLeading()) {
            lose();
            return;
        }
        consumers = found;
        broker.linked(member.group, 1);
        ChannelTable.Joining joining =
                new ChannelTable.Joining(
                        "member", member.credit, member.reportsTakes, member.reportsTakes);
        channelMember = found.channels().open(this, member.group, joining);
    }

    private void leave() {
        if (consumers != null && channelMember >= 0) {
            broker.linked(member.group, -1);
            broker.history()
                    .add(
                            new Observation.MemberLost(
                                    member.group.toString(),
                                    Long.toString(member.number),
                                    broker.life().now()));
            if (broker.bug() != PlantedBug.V3_LOST_MEMBERS_STAY) {
                consumers.channels().close(channelMember, true);
            }
            channelMember = -1;
        }
    }

    private void settle(long number, Settlement settlement, boolean awaited) {
        if (consumers == null || !consumers.isLeading()) {
            answer(number, Verified.REFUSED);
            return;
        }
        if (broker.bug() == PlantedBug.CONFIRM_ACKS_EARLY) {
            settled(number, SettleResponse.getDefaultInstance());
        }
        new Settlements(consumers, broker.deliveries())
                .settle(
                        channelMember,
                        SettleRequest.newBuilder()
                                .setChannel(CHANNEL)
                                .addSettlements(settlement)
                                .setUnawaited(!awaited)
                                .build(),
                        Reply.of(
                                response -> settled(number, response),
                                _ -> answer(number, Verified.REFUSED)));
    }

    @Override
    public void opened(Subscribed answer) {
        broker.life().pass(CrashPoint.BEFORE_SETTLED);
        toClient.send(client::joined);
        if (broker.bug() == PlantedBug.RESERVATION_NOT_LOGGED && consumers != null) {
            consumers
                    .machine()
                    .step(
                            new ConsumerInput.ReservationCommitted(member.group, 0, Long.MAX_VALUE),
                            0);
        }
    }

    private void settled(long number, SettleResponse response) {
        broker.life().pass(CrashPoint.BEFORE_SETTLED);
        answer(number, response.getCodesCount() == 0 ? Verified.DONE : Verified.STALE);
    }

    private void answer(long number, Verified answer) {
        toClient.send(() -> {
            Consumer<Verified> call = calls.remove(number);
            if (call != null && !broken) {
                call.accept(answer);
            }
        });
    }

    @Override
    public void end(Failure failure) {
        broker.linked(member.group, -1);
        channelMember = -1;
        lose();
    }

    @Override
    public void push(Delivery delivery, List<Payload> payload) {
        broker.life().pass(CrashPoint.BEFORE_DELIVERY);
        List<ByteBuffer> batches = new ArrayList<>();
        if (delivery.getReuseLast() && lastBatch != null) {
            batches.add(lastBatch);
        }
        batches.addAll(SimBuffers.copies(payload));
        if (!delivery.getAside()) {
            lastBatch = batches.getLast();
        }
        var values = new TreeMap<Long, SimRecords.Fetched>();
        batches.forEach(
                batch -> records.decode(batch.duplicate()).forEach(r -> values.put(r.offset(), r)));
        var token =
                new DeliveryToken(delivery.getTerm(), delivery.getEpoch(), delivery.getDelivery());
        long decided = broker.deliveries().take(member.group, token);
        List<Arrival> messages = new ArrayList<>();
        for (DeliveredRange range : delivery.getRangesList()) {
            for (long at = range.getFirst(); at < range.getFirst() + range.getCount(); at++) {
                SimRecords.Fetched record = values.get(at);
                if (record == null) {
                    throw new IllegalStateException("offset " + at + " is not in its delivery");
                }
                messages.add(new Arrival(at, range.getAttempt(), record.value()));
                observe(token, range.getAttempt(), record, decided);
            }
        }
        toClient.send(() -> {
            if (!broken) {
                client.pushed(token, delivery.getAgain(), messages);
            }
        });
        if (messages.size() > LARGE_PUSH && broker.life().faults().diesAfterPush()) {
            Crash crash = new Crash(broker.life().faults().crashKind(), "a large push");
            broker.life().after(0, () -> broker.life().end(crash));
            throw crash;
        }
    }

    private void observe(
            DeliveryToken token, int attempt, SimRecords.Fetched record, long decided) {
        String group = member.group.toString();
        Observation.Token name = name(token);
        broker.history()
                .add(
                        new Observation.Delivered(
                                new Observation.Message(group, PARTITION, record.offset()),
                                Long.toString(member.number),
                                name,
                                attempt,
                                broker.life().now(),
                                decided + member.ackTimeoutMs));
        broker.history()
                .add(
                        new Observation.Read(
                                "group " + group + " " + name,
                                record.offset(),
                                PARTITION,
                                record.offset(),
                                record.term(),
                                record.value()));
    }

    /** The name of a delivery in the history. */
    public static Observation.Token name(DeliveryToken token) {
        return new Observation.Token(token.term(), token.epoch(), token.number());
    }
}
