package io.hadron.simulation.client;

import com.google.protobuf.MessageLite;
import io.hadron.core.model.ObjectId;
import io.hadron.history.Observation;
import io.hadron.proto.wire.DeliveredRange;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.ChannelLink;
import io.hadron.simulation.broker.SimRecords;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stays a member of a consumer group, and hands each message to a handler. */
public final class SimSubscription {
    /** A delivered message, with the connection and the token that settle it. */
    record InHand(ChannelLink link, Settlement token, SimRecords.Fetched record) {
        void settle(Verdict verdict) {
            link.settle(token.toBuilder().setVerdict(verdict).build());
        }
    }

    private final Surroundings around;
    private final long partition;
    private final ObjectId group;
    private final boolean mustWait;
    private final Consumer<InHand> handler;
    private final SimRecords records = new SimRecords();
    private final Map<Long, SimRecords.Fetched> received = new HashMap<>();
    private @Nullable ChannelLink link;

    SimSubscription(
            Surroundings around,
            long partition,
            ObjectId group,
            boolean mustWait,
            Consumer<InHand> handler) {
        this.around = around;
        this.partition = partition;
        this.group = group;
        this.mustWait = mustWait;
        this.handler = handler;
        around.after(1, this::stay);
    }

    /** Starts a member that records and acks every message. */
    public static void watch(
            Surroundings around, long partition, ObjectId group, boolean mustWait) {
        String name = mustWait ? "waiting" : "passing";
        around.history().add(new Observation.Watching(name, Long.toString(partition)));
        new SimSubscription(
                around,
                partition,
                group,
                mustWait,
                message -> {
                    around.history()
                            .add(
                                    new Observation.Shown(
                                            name,
                                            SimFollower.written(partition, message.record())));
                    around.after(around.dice().between(0, 60), () -> message.settle(Verdict.ACK));
                });
    }

    private void stay() {
        around.after(around.dice().between(30, 150), this::stay);
        if (link == null || !link.isUsable()) {
            link = around.connect(partition, this::heard);
            if (link != null) {
                link.subscribe(group, mustWait);
            }
        }
    }

    private void heard(MessageLite header, List<ByteBuffer> batches) {
        if (!(header instanceof Delivery push)) {
            return;
        }
        batches.forEach(batch ->
                records.decode(batch).forEach(record -> received.put(record.offset(), record)));
        for (DeliveredRange range : push.getRangesList()) {
            for (long offset = range.getFirst();
                    offset < range.getFirst() + range.getCount();
                    offset++) {
                Settlement token =
                        Settlement.newBuilder()
                                .setTerm(push.getTerm())
                                .setEpoch(push.getEpoch())
                                .setDelivery(push.getDelivery())
                                .addRanges(offset)
                                .addRanges(1)
                                .build();
                handler.accept(
                        new InHand(
                                Objects.requireNonNull(link),
                                token,
                                Objects.requireNonNull(received.get(offset))));
            }
        }
    }
}
